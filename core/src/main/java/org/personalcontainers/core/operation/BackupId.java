package org.personalcontainers.core.operation;

import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/** Identifies a backup: the start of the tag {@code run} of its snapshots. */
public record BackupId(String value) implements StringValue<BackupId> {
  public BackupId {
    if (!value.matches("[0-9a-f]{8}")) {
      throw new InvalidValueException(
          "invalid backup ID " + InvalidValueException.quoted(value),
          "to list backups, run: pcctl backup history");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
