package org.personalcontainers.core.value;

/** The name of a Git repository that the cluster follows. */
public record SourceName(String value) implements StringValue<SourceName> {
  /**
   * A source acts, and owns its stacks, under a name with this prefix. No user can have such a
   * name.
   */
  public static final String ACTOR_PREFIX = "source.";

  public SourceName {
    NameValidator.validate("source name", value, NameValidator.HOST, 40);
  }

  public String actor() {
    return ACTOR_PREFIX + value;
  }

  @Override
  public String toString() {
    return value;
  }
}
