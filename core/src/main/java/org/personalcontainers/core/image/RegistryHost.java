package org.personalcontainers.core.image;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StringValue;

/** The host name and optional port of an image registry, such as {@code ghcr.io}. */
public record RegistryHost(String value) implements StringValue<RegistryHost> {
  /**
   * The registry in the names of pushed images. It never resolves, so no server can supply them.
   */
  public static final String PUSHED = "pcctl.invalid";

  private static final Pattern PATTERN =
      Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}(?::[0-9]{1,5})?");
  private static final Set<String> DOCKER_HUB_ALIASES =
      Set.of("registry-1.docker.io", "hub.docker.com");

  public static final RegistryHost DOCKER_HUB = new RegistryHost("docker.io");

  public RegistryHost {
    if (!PATTERN.matcher(value).matches() || !isHost(value)) {
      throw new InvalidValueException(
          "invalid registry " + InvalidValueException.quoted(value),
          "use a host name such as ghcr.io or registry.example.org:5000");
    }
  }

  /** Also accepts a URL and the other names of Docker Hub, like {@code docker login}. */
  public static RegistryHost parse(String text) {
    String host =
        text.toLowerCase(Locale.ROOT).replaceFirst("^https?://", "").replaceFirst("/.*", "");
    return DOCKER_HUB_ALIASES.contains(host) ? DOCKER_HUB : ofImageHost(host);
  }

  /** Docker itself has only one other name for Docker Hub. */
  static RegistryHost ofImageHost(String host) {
    return host.equals("index.docker.io")
        ? DOCKER_HUB
        : new RegistryHost(host.toLowerCase(Locale.ROOT));
  }

  /** Docker reads any other first component of an image name as a user of Docker Hub. */
  static boolean isHost(String text) {
    return text.contains(".") || text.contains(":") || text.equals("localhost");
  }

  /** Returns the name under which Docker looks up the credentials. */
  public String serverAddress() {
    return equals(DOCKER_HUB) ? "https://index.docker.io/v1/" : value;
  }

  @Override
  public String toString() {
    return value;
  }
}
