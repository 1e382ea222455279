package dev.firedrill.commandline;

import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How systemd starts a service, as in systemd.service(5). Reads the files of the unit, because the
 * output of {@code systemctl cat} would bring tokens into the history.
 *
 * @param command the words of {@code ExecStart}; empty if the unit does not exist
 * @param environment the variables of {@code Environment} and {@code EnvironmentFile}
 * @param files the unit file, its drop-in files and its environment files
 */
public record SystemdUnit(
    List<String> command, Map<String, String> environment, List<String> files) {

  private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"]++|'[^']*'|\"[^\"]*\")++");
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");

  /** Reads the unit on a machine. */
  public static SystemdUnit on(NodeShell node, String unit) {
    List<String> files =
        new ArrayList<>(
            words(RequiredCommand.run(node, Systemctl.show("FragmentPath,DropInPaths", unit))));
    List<String> lines = files.stream().flatMap(file -> lines(node.read(file))).toList();
    List<String> assignments = new ArrayList<>();
    values(lines, "Environment").forEach(line -> assignments.addAll(words(line)));
    for (String file : environmentFiles(node, unit, lines)) {
      RequiredCommand.readIfPresent(node, file)
          .ifPresent(
              content -> {
                files.add(file);
                lines(content).map(SystemdUnit::unquoted).forEach(assignments::add);
              });
    }
    Map<String, String> environment = new HashMap<>();
    assignments.stream()
        .map(each -> each.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> environment.put(pair[0], pair[1]));
    String start =
        VARIABLE
            .matcher(String.join(" ", values(lines, "ExecStart")))
            .replaceAll(
                name -> Matcher.quoteReplacement(environment.getOrDefault(name.group(1), "")));
    return new SystemdUnit(words(start), Map.copyOf(environment), List.copyOf(files));
  }

  /** The name of a file can have the wildcards {@code *} and {@code ?}; its folder cannot. */
  private static List<String> environmentFiles(NodeShell node, String unit, List<String> lines) {
    List<String> files = new ArrayList<>();
    for (String named : values(lines, "EnvironmentFile")) {
      String file = named.replaceFirst("^-", "").replace("%N", unit);
      if (file.matches(".+/[^/]*[*?][^/]*")) {
        int slash = file.lastIndexOf('/');
        String names =
            Pattern.quote(file.substring(slash + 1))
                .replace("*", "\\E.*\\Q")
                .replace("?", "\\E.\\Q");
        RequiredCommand.list(node, file.substring(0, slash), names).forEach(files::add);
      } else {
        files.add(file);
      }
    }
    return files;
  }

  private static Stream<String> lines(byte[] file) {
    return new String(file, StandardCharsets.UTF_8)
        .replaceAll("(?m)^[ \\t]*[#;].*\\n?", "")
        .replace("\\\n", " ")
        .lines()
        .map(String::strip);
  }

  /** An empty value removes the earlier values of its key. */
  private static List<String> values(List<String> lines, String key) {
    List<String> values =
        lines.stream()
            .filter(line -> line.startsWith(key + "="))
            .map(line -> line.substring(key.length() + 1))
            .toList();
    return values.subList(values.lastIndexOf("") + 1, values.size());
  }

  private static List<String> words(String line) {
    return WORD.matcher(line).results().map(word -> unquoted(word.group())).toList();
  }

  private static String unquoted(String word) {
    return QUOTED.matcher(word).replaceAll("$1$2");
  }
}
