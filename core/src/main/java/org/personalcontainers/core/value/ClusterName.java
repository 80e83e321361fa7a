package org.personalcontainers.core.value;

/** The name of the cluster. */
public record ClusterName(String value) implements StringValue<ClusterName> {
  public ClusterName {
    NameValidator.validate("cluster name", value, NameValidator.HOST, 63);
  }

  @Override
  public String toString() {
    return value;
  }
}
