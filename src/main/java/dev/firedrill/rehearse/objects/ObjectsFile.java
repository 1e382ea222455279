package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.firedrill.review.ApiObject;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Objects in a YAML or JSON file, as {@code kubectl get -o yaml} writes them. */
public final class ObjectsFile {

  /** The field for what could not be read. */
  private static final String UNREAD = "unread";

  private static final String HOOK = "helm.sh/hook";
  private static final Set<String> HOOKS = Set.of("Pod", "Job");

  private static final ObjectMapper YAML =
      new ObjectMapper(
          YAMLFactory.builder().disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER).build());

  private ObjectsFile() {}

  /**
   * Reads all documents, without the pods of Helm hooks. Lists are read as their items.
   *
   * @throws IOException if the file cannot be read or is not valid
   */
  public static ClusterObjects read(Path file) throws IOException {
    List<ApiObject> objects = new ArrayList<>();
    List<Unread> unread = new ArrayList<>();
    try (Reader text = new UnicodeReader(new FileInputStream(file.toFile()))) {
      for (JsonNode document : new YamlDocuments(text).read()) {
        add(file, document, objects);
        for (JsonNode each : document.path(UNREAD)) {
          unread.add(YAML.treeToValue(each, Unread.class));
        }
      }
    } catch (JsonProcessingException | YAMLException invalid) {
      throw new IOException(file + ": " + invalid.getMessage(), invalid);
    }
    return new ClusterObjects(objects, unread);
  }

  private static void add(Path file, JsonNode document, List<ApiObject> objects)
      throws IOException {
    if (document.path("kind").asText().endsWith("List") && document.has("items")) {
      for (JsonNode item : document.path("items")) {
        add(file, item, objects);
      }
    } else if (document instanceof ObjectNode object && object.has("kind")) {
      ApiObject read = new ApiObject(object);
      // Helm creates these pods only for a moment, for example in "helm test".
      if (!read.hasAnnotation(HOOK) || !HOOKS.contains(read.kind())) {
        objects.add(read);
      }
    } else if (!document.isEmpty() || !document.asText().isBlank()) {
      throw new IOException(
          "%s: after %d objects, a document without \"kind\"; expected objects of the Kubernetes API"
              .formatted(file, objects.size()));
    }
  }

  /** Writes the objects as one list. Only the owner can read the file. */
  public static void write(Path file, ClusterObjects cluster) {
    ObjectNode list = YAML.createObjectNode().put("apiVersion", "v1").put("kind", "List");
    cluster.objects().forEach(object -> list.withArray("items").add(object.json()));
    cluster.unread().forEach(each -> list.withArray(UNREAD).add(YAML.<JsonNode>valueToTree(each)));
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.deleteIfExists(file);
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      YAML.writeValue(file.toFile(), list);
    } catch (IOException e) {
      throw new UncheckedIOException("writing " + file, e);
    }
  }
}
