package org.personalcontainers.core.image;

import java.util.List;

/** The result of a {@link RegistryRequest}. */
public sealed interface RegistryResponse {
  record Done() implements RegistryResponse {}

  record Pruned(int images) implements RegistryResponse {}

  record Described(ImageDetails details) implements RegistryResponse {}

  /** The newest image, with its tag and digest. It can be the current one. */
  record Latest(ImageReference image) implements RegistryResponse {}

  /**
   * The image exists.
   *
   * @param platforms such as {@code linux/arm64}; empty if they are unknown
   */
  record Manifest(String digest, List<String> platforms) implements RegistryResponse {
    public Manifest {
      platforms = List.copyOf(platforms);
    }
  }

  /**
   * The request failed.
   *
   * @param detail the error from Docker or the registry, as one short line
   */
  record Failed(Cause cause, String detail) implements RegistryResponse {
    private static final int MAX_DETAIL_LENGTH = 160;

    /** Keeps the end of a long error, where Go programs put the cause. */
    public Failed {
      String line = detail.replaceAll("[\\s\\p{Cc}]+", " ").strip();
      int excess = line.length() - MAX_DETAIL_LENGTH;
      detail = excess > 0 ? "…" + line.substring(excess + 1) : line;
    }

    public String problem(RegistryHost registry) {
      if (registry.value().equals(RegistryHost.PUSHED)) {
        return "the node has not loaded this pushed image";
      }
      return switch (cause) {
        case LOGIN_REQUIRED ->
            "authentication is required by " + registry + ", or the repository does not exist";
        case LOGIN_REJECTED ->
            "authentication failed: " + registry + " rejected the credentials or denied access";
        case NOT_FOUND -> "the tag or digest does not exist in " + registry;
        case RATE_LIMITED -> "the rate limit of " + registry + " is exceeded";
        case TLS -> "no trusted TLS connection to " + registry + ": " + detail;
        case NETWORK -> "network error: cannot reach " + registry + ": " + detail;
        case TIMED_OUT -> "network error: " + registry + " did not respond in time";
        case OTHER -> "the request to " + registry + " failed: " + detail;
      };
    }

    public String remedy(RegistryHost registry) {
      if (registry.value().equals(RegistryHost.PUSHED)) {
        return "check pcctl image ls, or push the image again";
      }
      return switch (cause) {
        case LOGIN_REQUIRED, LOGIN_REJECTED ->
            "check the image name, or run: pcctl registry login " + registry;
        case NOT_FOUND -> "check the image name and tag, or push the image";
        case RATE_LIMITED -> "wait, or raise the limit with: pcctl registry login " + registry;
        case TLS ->
            "on every node, put the registry's CA certificate in /etc/docker/certs.d/%s/ca.crt, or add it to insecure-registries"
                .formatted(registry);
        case NETWORK, TIMED_OUT ->
            "check the registry's address, and the DNS and network of the nodes";
        case OTHER -> "check the registry and try again";
      };
    }
  }

  /** Why a request failed. */
  enum Cause {
    /** Registries give the same response for a repository that does not exist. */
    LOGIN_REQUIRED,
    LOGIN_REJECTED,
    NOT_FOUND,
    RATE_LIMITED,
    TLS,
    NETWORK,
    TIMED_OUT,
    OTHER
  }
}
