package org.personalcontainers.core.value;

import java.util.Arrays;
import java.util.List;

/** A normalized absolute path on a node, without "..", repeated slashes or a trailing slash. */
public record HostPath(String value) implements StringValue<HostPath> {
  /** A systemd mount unit is named after its path, and unit names are limited to 255 characters. */
  private static final int MAX_LENGTH = 200;

  public HostPath {
    if (value.length() > MAX_LENGTH) {
      throw invalid(value, "use at most " + MAX_LENGTH + " characters");
    }
    if (!value.startsWith("/") || value.length() == 1) {
      throw invalid(value, "use an absolute path other than /, such as /opt/docker");
    }
    List<String> parts = Arrays.asList(value.substring(1).split("/", -1));
    if (parts.contains("") || parts.contains(".") || parts.contains("..")) {
      throw invalid(value, "remove \".\", \"..\", repeated slashes and trailing slashes");
    }
    if (value.chars().anyMatch(c -> c <= ' ' || c == 127 || c == ':' || c == '"')) {
      throw invalid(value, "remove spaces, colons and quotes");
    }
  }

  private static InvalidValueException invalid(String value, String remedy) {
    return new InvalidValueException("invalid path " + InvalidValueException.quoted(value), remedy);
  }

  public HostPath resolve(String child) {
    return new HostPath(value + "/" + child);
  }

  public boolean isWithin(HostPath other) {
    return equals(other) || isBelow(other);
  }

  public boolean isBelow(HostPath other) {
    return value.startsWith(other.value + "/");
  }

  @Override
  public String toString() {
    return value;
  }
}
