package org.personalcontainers.core.compose.variable;

/** The value of a variable. A secret value is exposed only by {@link #reveal}. */
public sealed interface VariableValue {
  String reveal();

  record Plain(String reveal) implements VariableValue {}

  record Secret(String reveal) implements VariableValue {
    @Override
    public String toString() {
      return "Secret[***]";
    }
  }
}
