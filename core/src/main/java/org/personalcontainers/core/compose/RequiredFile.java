package org.personalcontainers.core.compose;

/** A local file that must be uploaded with a compose file, and what it is used for. */
public record RequiredFile(LocalFilePath path, Use use) {
  public enum Use {
    CONFIG,
    SECRET,
    /** An env file with {@code required: false}. The client sends it empty if it is missing. */
    OPTIONAL_ENVIRONMENT,
    ENVIRONMENT
  }
}
