package org.personalcontainers.core.value;

import java.nio.file.Path;
import java.util.Optional;

/** The name of a NAS share. */
public record ShareName(String value) implements StringValue<ShareName> {
  public static final HostPath ROOT = new HostPath("/mnt/shares");
  public static final String LABEL_PREFIX = LabelName.RESERVED_PREFIX + "share.";

  public ShareName {
    NameValidator.validate("share name", value, NameValidator.HOST, 40);
  }

  /** Returns the share that a path on the nodes belongs to. */
  public static Optional<ShareName> containing(String path) {
    Path normalized = Path.of(path.replace('\0', '_')).normalize();
    return normalized.startsWith(ROOT.value()) && normalized.getNameCount() > 2
        ? InvalidValueException.ifValid(() -> new ShareName(normalized.getName(2).toString()))
        : Optional.empty();
  }

  /** Returns the path that services bind. It resolves only while the share is mounted. */
  public HostPath path() {
    return ROOT.resolve(value);
  }

  /** Returns the label of the nodes that have mounted the share. */
  public LabelName label() {
    return new LabelName(LABEL_PREFIX + value);
  }

  public String constraint() {
    return "node.labels." + label() + " == true";
  }

  @Override
  public String toString() {
    return value;
  }
}
