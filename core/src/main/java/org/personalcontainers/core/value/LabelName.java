package org.personalcontainers.core.value;

/** The key of a node label. */
public record LabelName(String value) implements StringValue<LabelName> {
  /** The prefix of labels that the cluster sets itself. */
  public static final String RESERVED_PREFIX = "org.personalcontainers.";

  /** The label whose value lists the labels that were set from the spec. */
  public static final LabelName MANAGED_LABELS = new LabelName(RESERVED_PREFIX + "declared");

  public LabelName {
    NameValidator.validate("label name", value, NameValidator.LABEL, 128);
  }

  @Override
  public String toString() {
    return value;
  }
}
