package dev.firedrill.eks;

import dev.firedrill.model.Version;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts the texts of files and options. A wrong text causes an {@link IllegalArgumentException}.
 */
public final class EksValues {
  private EksValues() {}

  /** Reads {@code 1.37}. AWS chooses the patch release, so the result has the patch number 0. */
  public static Version minor(String text) {
    Matcher form = Pattern.compile("v?1\\.(\\d{1,3})(\\.\\d+)?").matcher(text);
    if (!form.matches()) {
      throw wrong("a minor version such as 1.37", text);
    }
    return minor(Integer.parseInt(form.group(1)));
  }

  /** The version with this minor number. */
  public static Version minor(int number) {
    return new Version(1, number, 0, "");
  }

  /** A Kubernetes version as EKS writes it: {@code 1.37}. */
  public static String text(Version version) {
    return version.major() + "." + version.minor();
  }

  /** Reads the name of a cluster or of one of its parts. */
  public static String name(String text) {
    return matching("[0-9A-Za-z][\\w-]{0,99}", "a name of letters, digits, hyphens and underscores")
        .apply(text);
  }

  /** Accepts a text that matches the regular expression. */
  public static Function<String, String> matching(String form, String expected) {
    return text -> {
      if (!text.matches(form)) {
        throw wrong(expected, text);
      }
      return text;
    };
  }

  /** Accepts one of the words. */
  public static Function<String, String> oneOf(List<String> words) {
    return matching(
        words.stream().map(Pattern::quote).collect(Collectors.joining("|")), "one of " + words);
  }

  /** Reads a whole number, with both limits included. */
  public static Function<String, Integer> number(int least, int most) {
    return text -> {
      int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
      if (number < least || number > most) {
        throw wrong("a number from %d to %d".formatted(least, most), text);
      }
      return number;
    };
  }

  /** Reads {@code true} or {@code false}. */
  public static boolean flag(String text) {
    return oneOf(List.of("true", "false")).apply(text).equals("true");
  }

  private static IllegalArgumentException wrong(String expected, String text) {
    return new IllegalArgumentException("expected %s, found \"%s\"".formatted(expected, text));
  }
}
