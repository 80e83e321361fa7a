package org.personalcontainers.core.cert;

import java.util.regex.Pattern;
import org.personalcontainers.core.value.StringValue;

/** The token of an HTTP-01 challenge. It is also used as a file name. */
public record ChallengeToken(String value) implements StringValue<ChallengeToken> {
  private static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9_-]{16,128}");

  public ChallengeToken {
    if (!PATTERN.matcher(value).matches()) {
      throw new IllegalArgumentException("invalid ACME challenge token");
    }
  }

  @Override
  public String toString() {
    return value;
  }
}
