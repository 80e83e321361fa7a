package org.personalcontainers.agent.docker.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.image.ImageDetails;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.RegistryResponse.Cause;

/**
 * Queries registries through the Docker daemon, which uses the same CA certificates, proxies and
 * insecure registries as for a pull. Thread-safe.
 */
public final class DockerRegistryApi {
  private static final int MAX_RESULTS = 200;
  private static final int MAX_PLATFORMS = 16;
  private static final String CONFIG_OF = "config of ";

  /** Docker returns most errors with status 500, so only the text shows the cause. */
  private static final Pattern DENIED =
      Pattern.compile("unauthorized|denied:|forbidden|no basic auth|authentication required");

  private static final Pattern MISSING = Pattern.compile("(manifest|name) unknown|not found");
  private static final Pattern LIMITED = Pattern.compile("too ?many ?requests");
  private static final Pattern UNTRUSTED = Pattern.compile("x509:|tls:|response to https client");
  private static final Pattern UNREACHABLE =
      Pattern.compile("dial tcp|timeout|deadline exceeded|connection re|request canceled|: eof");

  private final DockerApiClient api;

  /** The last result for each image, oldest first. */
  private final SequencedMap<String, RegistryResponse> results = new LinkedHashMap<>();

  public DockerRegistryApi(DockerApiClient api) {
    this.api = api;
  }

  /** Verifies the credential. The daemon does not store it. */
  public RegistryResponse login(RegistryCredential credential, Duration timeout) {
    DockerApiResponse response = api.withTimeout(timeout).post("/auth", authConfig(credential));
    return response instanceof DockerApiResponse.Ok
        ? new RegistryResponse.Done()
        : failure(response, Cause.LOGIN_REJECTED);
  }

  /** Downloads the manifest, which counts as a pull on Docker Hub. */
  public RegistryResponse inspect(
      String image, Optional<RegistryCredential> credential, Duration timeout) {
    DockerApiResponse response =
        api.withTimeout(timeout)
            .get(
                "/distribution/" + image + "/json",
                credential.isPresent() ? authHeader(credential) : Map.of());
    RegistryResponse result =
        response instanceof DockerApiResponse.Ok(JsonNode body)
            ? manifest(body)
            : failure(
                response, credential.isPresent() ? Cause.LOGIN_REJECTED : Cause.LOGIN_REQUIRED);
    remember(image, result);
    if (result instanceof RegistryResponse.Manifest manifest && !image.contains("@")) {
      remember(image + "@" + manifest.digest(), result);
    }
    return result;
  }

  /**
   * Reads the digest through Docker. Docker does not show the declared volumes before a pull, so
   * they come from the registry's API, and can stay unknown.
   *
   * @param root the node's root directory
   * @param info the response to {@code GET /info}
   */
  public RegistryResponse describe(RegistryRequest.Describe request, Path root, JsonNode info) {
    Duration timeout = Duration.ofSeconds(request.timeoutSeconds());
    long deadline = System.nanoTime() + timeout.toNanos();
    RegistryResponse response = inspect(request.image().value(), request.credential(), timeout);
    if (!(response instanceof RegistryResponse.Manifest(String digest, var platforms))) {
      return response;
    }
    var details =
        new ImageDetails(Optional.of(digest), platforms, Optional.empty(), Optional.empty());
    if (details.digest().isEmpty()) {
      return new RegistryResponse.Described(details);
    }
    ImageReference pinned = request.image().withDigest(digest);
    RegistryResponse config = cachedConfig(pinned).orElseGet(() -> describeLocal(pinned));
    if (config instanceof RegistryResponse.Failed) {
      Duration remaining = Duration.ofNanos(deadline - System.nanoTime());
      config = RegistryClient.describe(pinned, request.credential(), remaining, root, info);
    }
    if (config instanceof RegistryResponse.Described(ImageDetails read)) {
      remember(CONFIG_OF + pinned, config);
      return new RegistryResponse.Described(details.withVolumes(read.volumes().orElseThrow()));
    }
    return new RegistryResponse.Described(details);
  }

  /** Docker Hub counts each download of a manifest as a pull. */
  private Optional<RegistryResponse> cachedConfig(ImageReference pinned) {
    return lastResult(CONFIG_OF + pinned);
  }

  /** Converts the "config" object of an image. */
  static RegistryResponse described(JsonNode config) {
    List<String> paths = config.path("Volumes").propertyStream().map(Map.Entry::getKey).toList();
    return new RegistryResponse.Described(ImageDetails.UNKNOWN.withVolumes(paths));
  }

  /** Succeeds if the node has the image, or has found it in its registry. */
  public RegistryResponse findKnown(ImageReference image) {
    RegistryResponse known =
        lastResult(image.value())
            .filter(RegistryResponse.Manifest.class::isInstance)
            .orElseGet(() -> describeLocal(image));
    return known instanceof RegistryResponse.Failed ? known : new RegistryResponse.Done();
  }

  /** Fails with {@link Cause#NOT_FOUND} only if Docker says that it does not have the image. */
  public RegistryResponse describeLocal(ImageReference image) {
    DockerApiResponse response = api.get("/images/" + image + "/json");
    if (response instanceof DockerApiResponse.Ok(JsonNode json)) {
      return described(json.path("Config"));
    }
    boolean missing = response instanceof DockerApiResponse.Failed failed && failed.status() == 404;
    return new RegistryResponse.Failed(
        missing ? Cause.NOT_FOUND : Cause.OTHER, DockerResults.reason(response));
  }

  public synchronized void remember(String image, RegistryResponse result) {
    results.putLast(image, result);
    if (results.size() > MAX_RESULTS) {
      results.pollFirstEntry();
    }
  }

  /** Returns the last result of {@link #inspect}. Sends no request. */
  public synchronized Optional<RegistryResponse> lastResult(String image) {
    return Optional.ofNullable(results.get(image));
  }

  /** Skips attestations, which have the platform unknown/unknown. */
  private static RegistryResponse manifest(JsonNode body) {
    return new RegistryResponse.Manifest(
        body.path("Descriptor").path("digest").asText(),
        body.path("Platforms")
            .valueStream()
            .map(one -> one.path("os").asText() + "/" + one.path("architecture").asText())
            .filter(platform -> platform.matches("(?!unknown)\\w{1,16}/\\w{1,16}"))
            .distinct()
            .limit(MAX_PLATFORMS)
            .toList());
  }

  private static RegistryResponse failure(DockerApiResponse response, Cause denied) {
    return switch (response) {
      case DockerApiResponse.Failed(int status, String message) ->
          new RegistryResponse.Failed(cause(status, message, denied), message);
      case DockerApiResponse.NoResponse _ ->
          new RegistryResponse.Failed(Cause.TIMED_OUT, "timed out");
      default -> new RegistryResponse.Failed(Cause.OTHER, DockerResults.reason(response));
    };
  }

  /** Ignores quoted URLs, because an image's name can contain any of the words. */
  private static Cause cause(int status, String message, Cause denied) {
    String text = message.toLowerCase(Locale.ROOT).replaceAll("\"http[^\"]*\"", "");
    if (UNTRUSTED.matcher(text).find()) {
      return Cause.TLS;
    }
    if (UNREACHABLE.matcher(text).find()) {
      return Cause.NETWORK;
    }
    if (LIMITED.matcher(text).find()) {
      return Cause.RATE_LIMITED;
    }
    if (status == 401 || status == 403 || DENIED.matcher(text).find()) {
      return denied;
    }
    return status == 404 || MISSING.matcher(text).find() ? Cause.NOT_FOUND : Cause.OTHER;
  }

  /** An empty credential replaces the one that swarm has stored for a service. */
  public static Map<String, String> authHeader(Optional<RegistryCredential> credential) {
    String json = credential.map(one -> authConfig(one).toString()).orElse("{}");
    return Map.of(
        "X-Registry-Auth",
        Base64.getUrlEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)));
  }

  private static JsonNode authConfig(RegistryCredential credential) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("username", credential.username())
        .put("password", credential.password())
        .put("serveraddress", credential.registry().serverAddress());
  }
}
