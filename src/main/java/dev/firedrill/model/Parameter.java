package dev.firedrill.model;

import java.util.List;

/**
 * A parameter of a step.
 *
 * @param name its key in a scenario file
 * @param type the type of its value
 * @param required true if it is required
 * @param choices the permitted texts; empty for any
 */
public record Parameter(String name, ParameterType type, boolean required, List<String> choices) {
  /** A parameter without a list of values. */
  public Parameter(String name, ParameterType type, boolean required) {
    this(name, type, required, List.of());
  }
}
