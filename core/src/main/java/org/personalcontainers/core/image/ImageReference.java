package org.personalcontainers.core.image;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;

/** An image as a compose file names it: {@code [REGISTRY/]PATH[:TAG][@DIGEST]}. */
public record ImageReference(String value) {
  private static final int MAX_LENGTH = 600;
  private static final int MAX_HOST_LENGTH = 253;
  private static final Pattern PATTERN =
      Pattern.compile(
          "(?:[A-Za-z0-9][A-Za-z0-9.-]{0,252}(?::[0-9]{1,5})?/)?"
              + "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*"
              + "(?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(?:@[a-z0-9]+:[0-9a-f]{32,128})?");

  public ImageReference {
    if (!isValid(value)) {
      throw new InvalidValueException(
          "invalid image " + InvalidValueException.quoted(value),
          "use a reference such as registry.example.org/team/app:1.2");
    }
  }

  /** Returns empty if the text is not an image reference. */
  public static Optional<ImageReference> parse(String text) {
    return isValid(text) ? Optional.of(new ImageReference(text)) : Optional.empty();
  }

  private static boolean isValid(String text) {
    if (text.length() > MAX_LENGTH || !PATTERN.matcher(text).matches()) {
      return false;
    }
    String first = text.substring(0, Math.max(0, text.indexOf('/')));
    return RegistryHost.isHost(first)
        ? !first.contains("_") && first.length() <= MAX_HOST_LENGTH
        : first.equals(first.toLowerCase(Locale.ROOT));
  }

  /** Returns the reference without its tag and digest. */
  public String name() {
    return withoutDigest().value.replaceFirst(":[^/]*$", "");
  }

  private Optional<String> host() {
    return Optional.of(value.substring(0, Math.max(0, value.indexOf('/'))))
        .filter(RegistryHost::isHost);
  }

  public RegistryHost registry() {
    return host().map(RegistryHost::ofImageHost).orElse(RegistryHost.DOCKER_HUB);
  }

  /** Returns the repository's path in its registry, such as {@code library/nginx}. */
  public String repository() {
    String path = name().substring(host().map(host -> host.length() + 1).orElse(0));
    return registry().equals(RegistryHost.DOCKER_HUB) && !path.contains("/")
        ? "library/" + path
        : path;
  }

  /** Returns the tag, which is {@code latest} by default. */
  public String tag() {
    String suffix = withoutDigest().value.substring(name().length());
    return suffix.isEmpty() ? "latest" : suffix.substring(1);
  }

  /** Returns false for {@code NAME@DIGEST}, which follows no tag. */
  public boolean hasTag() {
    return digest().isEmpty() || !withoutDigest().value.equals(name());
  }

  /** Shortens the digest to 12 digits, like Docker's image IDs. */
  public String abbreviated() {
    return value.replaceFirst("(@[a-z0-9]+:.{12}).*", "$1");
  }

  public Optional<String> digest() {
    int at = value.indexOf('@');
    return at < 0 ? Optional.empty() : Optional.of(value.substring(at + 1));
  }

  public ImageReference withoutDigest() {
    int at = value.indexOf('@');
    return at < 0 ? this : new ImageReference(value.substring(0, at));
  }

  public ImageReference withDigest(String digest) {
    return new ImageReference(withoutDigest().value + "@" + digest);
  }

  /** Replaces the tag and drops the digest. */
  public ImageReference withTag(String tag) {
    return new ImageReference(name() + ":" + tag);
  }

  @Override
  public String toString() {
    return value;
  }
}
