package dev.firedrill.model;

/** The type of a parameter in a scenario file. */
public enum ParameterType {
  /**
   * The name of a node, or {@code first-control-plane}. Inside {@code for-each} it is set
   * automatically.
   */
  NODE,
  /** The name of a control plane node, or {@code first-control-plane}. */
  CONTROL_PLANE,
  /** A list of two hosts. One of them can be {@code load-balancer}. */
  CONNECTION,
  /** Several nodes: a group such as {@code workers}, or a list of names. */
  NODES,
  /** A version such as {@code v1.30.4}. */
  VERSION,
  /** A duration such as {@code 90s} or {@code 5m}. */
  DURATION,
  /** {@code true} or {@code false}. */
  FLAG,
  /** A whole number, not negative. */
  COUNT,
  /** The name of a namespace: a DNS label. */
  NAMESPACE,
  /** A file beside the scenario. The value is its text. */
  FILE,
  /** Any text. */
  TEXT
}
