package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;

/** "Labels and Selectors" in the Kubernetes documentation. */
final class Labels {
  private Labels() {}

  static boolean contain(JsonNode labels, JsonNode wanted) {
    return wanted
        .propertyStream()
        .allMatch(label -> label.getValue().equals(labels.get(label.getKey())));
  }

  static boolean match(JsonNode labels, JsonNode selector) {
    return contain(labels, selector.path("matchLabels"))
        && selector.path("matchExpressions").valueStream().allMatch(each -> meet(labels, each));
  }

  private static boolean meet(JsonNode labels, JsonNode expression) {
    JsonNode value = labels.get(expression.path("key").asText());
    boolean listed = expression.path("values").valueStream().anyMatch(each -> each.equals(value));
    return switch (expression.path("operator").asText()) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "Exists" -> value != null;
      default -> value == null;
    };
  }
}
