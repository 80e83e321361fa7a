package org.personalcontainers.core.value;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * An HTTP or HTTPS URL, or {@code secret:NAME} for a secret that contains one. Errors never quote
 * the URL, because it may be a credential.
 */
public record AlertUrl(String value) {
  public static final String SECRET_PREFIX = "secret:";
  private static final int MAX_LENGTH = 2000;

  public AlertUrl {
    if (secretIn(value).isEmpty()) {
      URI url =
          parse(value)
              .orElseThrow(() ->
                  new InvalidValueException(
                      "invalid URL",
                      "use a URL that starts with https:// or http://, or secret:NAME for a"
                          + " secret that contains it"));
      if (url.getRawUserInfo() != null) {
        throw new InvalidValueException(
            "the URL contains credentials",
            "store it with pcctl secret set NAME, and use secret:NAME here");
      }
    }
  }

  /** Returns the secret that a text of the form {@code secret:NAME} names. */
  public static Optional<SecretName> secretIn(String text) {
    return text.startsWith(SECRET_PREFIX)
        ? Optional.of(new SecretName(text.substring(SECRET_PREFIX.length())))
        : Optional.empty();
  }

  /** Returns empty unless the text is an HTTP or HTTPS URL. */
  public static Optional<URI> parse(String text) {
    try {
      return text.matches("https?://.+") && text.length() <= MAX_LENGTH
          ? Optional.of(new URI(text)).filter(url -> url.getHost() != null)
          : Optional.empty();
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  public Optional<SecretName> secret() {
    return secretIn(value);
  }

  /** Returns only the host or the reference to the secret, which every user is allowed to see. */
  @Override
  public String toString() {
    return parse(value).map(URI::getRawAuthority).orElse(value);
  }
}
