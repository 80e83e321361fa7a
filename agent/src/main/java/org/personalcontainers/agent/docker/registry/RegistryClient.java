package org.personalcontainers.agent.docker.registry;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.image.RegistryRequest.FindLatest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.RegistryResponse.Cause;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;

/**
 * Uses the registry's HTTP API for what Docker cannot do: list tags, read an image's config, and
 * get a digest with a HEAD request, which Docker Hub does not rate limit.
 */
public final class RegistryClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(22);
  private static final int MAX_PAGES = 100;
  private static final int MAX_REDIRECTS = 3;
  private static final int MAX_TOKEN_BYTES = 64 * 1024;
  private static final int MAX_JSON_BYTES = 256 * 1024;
  private static final String ACCEPT =
      "application/vnd.oci.image.index.v1+json,"
          + " application/vnd.docker.distribution.manifest.list.v2+json,"
          + " application/vnd.oci.image.manifest.v1+json,"
          + " application/vnd.docker.distribution.manifest.v2+json, application/json";
  private static final Pattern NEXT_PAGE = Pattern.compile("<([^>]+)>;\\s*rel=\"?next");

  private static final JsonFactory TAG_LISTS =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxStringLength(4096)
                  .maxDocumentLength(16 << 20)
                  .build())
          .build();

  private final ImageReference image;
  private final Optional<RegistryCredential> credential;
  private final URI repository;
  private final Optional<SSLSocketFactory> tls;
  private Optional<String> authorization = Optional.empty();

  /** A response with an error status. */
  private static final class RegistryStatusException extends IOException {
    private static final long serialVersionUID = 1;
    private final int status;

    RegistryStatusException(int status) {
      super("status " + status);
      this.status = status;
    }
  }

  RegistryClient(
      ImageReference image,
      Optional<RegistryCredential> credential,
      String scheme,
      Optional<SSLSocketFactory> tls) {
    RegistryHost registry = image.registry();
    String host =
        registry.equals(RegistryHost.DOCKER_HUB) ? "registry-1.docker.io" : registry.value();
    this.image = image;
    this.credential = credential;
    this.repository = URI.create(scheme + "://" + host + "/v2/" + image.repository() + "/");
    this.tls = tls;
  }

  /**
   * Trusts the same CAs as Docker, and uses plain HTTP only if Docker does.
   *
   * @param root the node's root directory
   * @param info the response to {@code GET /info}
   */
  public static RegistryResponse findLatest(FindLatest request, Path root, JsonNode info) {
    Query query = client -> client.latest(request.policy());
    return withTimeout(
        request.credential(),
        TIMEOUT,
        () -> tryBothSchemes(request.image(), request.credential(), query, root, info));
  }

  /** Reads the declared volumes of an image that has a digest. */
  static RegistryResponse describe(
      ImageReference image,
      Optional<RegistryCredential> credential,
      Duration timeout,
      Path root,
      JsonNode info) {
    return withTimeout(
        credential,
        timeout,
        () -> tryBothSchemes(image, credential, RegistryClient::config, root, info));
  }

  private interface Query {
    RegistryResponse run(RegistryClient client) throws IOException;
  }

  /** Runs the requests within one timeout, and converts their errors. */
  static RegistryResponse withTimeout(
      Optional<RegistryCredential> credential,
      Duration timeout,
      Callable<RegistryResponse> requests) {
    FutureTask<RegistryResponse> task = new FutureTask<>(requests);
    Thread.startVirtualThread(task);
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      return failure(Objects.requireNonNullElse(e.getCause(), e), credential);
    } catch (TimeoutException e) {
      return new RegistryResponse.Failed(Cause.TIMED_OUT, "timed out");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new RegistryResponse.Failed(Cause.OTHER, "interrupted");
    } finally {
      // Interrupting a virtual thread closes its socket.
      task.cancel(true);
    }
  }

  private static RegistryResponse tryBothSchemes(
      ImageReference image,
      Optional<RegistryCredential> credential,
      Query query,
      Path root,
      JsonNode info)
      throws IOException, GeneralSecurityException {
    RegistryHost registry = image.registry();
    var tls = socketFactory(root.resolve("etc/docker/certs.d").resolve(registry.value()));
    try {
      return query.run(new RegistryClient(image, credential, "https", tls));
    } catch (SSLException | SocketException e) {
      if (e.getCause() instanceof CertificateException
          || !isInsecure(registry, info.path("RegistryConfig"))) {
        throw e;
      }
      return query.run(new RegistryClient(image, credential, "http", tls));
    }
  }

  static boolean isInsecure(RegistryHost registry, JsonNode config) throws IOException {
    JsonNode secure = config.path("IndexConfigs").path(registry.value()).path("Secure");
    if (secure.isBoolean()) {
      return !secure.asBoolean();
    }
    IpAddress address =
        new IpAddress(
            InetAddress.getByName(registry.value().replaceFirst(":.*", "")).getHostAddress());
    return config
        .path("InsecureRegistryCIDRs")
        .valueStream()
        .anyMatch(cidr -> Subnet.parse(cidr.asText()).contains(address));
  }

  /** Returns empty if the system's CAs are the only ones. */
  private static Optional<SSLSocketFactory> socketFactory(Path directory)
      throws IOException, GeneralSecurityException {
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init((KeyStore) null);
    List<Certificate> certificates =
        new ArrayList<>(
            List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.crt")) {
      for (Path file : files) {
        try (InputStream in = Files.newInputStream(file)) {
          certificates.addAll(CertificateFactory.getInstance("X.509").generateCertificates(in));
        }
      }
    }
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (Certificate certificate : certificates) {
      store.setCertificateEntry("ca" + store.size(), certificate);
    }
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return Optional.of(context.getSocketFactory());
  }

  private static RegistryResponse failure(
      Throwable error, Optional<RegistryCredential> credential) {
    Cause cause =
        switch (error) {
          case RegistryStatusException response ->
              switch (response.status) {
                case 401, 403 ->
                    credential.isPresent() ? Cause.LOGIN_REJECTED : Cause.LOGIN_REQUIRED;
                case 404 -> Cause.NOT_FOUND;
                case 429 -> Cause.RATE_LIMITED;
                default -> Cause.OTHER;
              };
          case SSLException _ -> Cause.TLS;
          case SocketException _, UnknownHostException _ -> Cause.NETWORK;
          default -> Cause.OTHER;
        };
    // A parser's message would show the response of an internal server to the user.
    String detail =
        switch (error) {
          case UnknownHostException _ -> "unknown host " + error.getMessage();
          case JsonProcessingException _, RuntimeException _ -> "invalid response";
          default -> String.valueOf(error.getMessage());
        };
    return new RegistryResponse.Failed(cause, detail);
  }

  RegistryResponse latest(UpdatePolicy policy) throws IOException {
    String tag = image.tag();
    if (policy.canChangeTag(tag)) {
      tag = newestTag(policy, tag);
    }
    HttpURLConnection response = send("HEAD", repository.resolve("manifests/" + tag));
    String digest = response.getHeaderField("Docker-Content-Digest");
    response.disconnect();
    if (digest == null) {
      throw new ProtocolException("the response has no digest");
    }
    return new RegistryResponse.Latest(image.withTag(tag).withDigest(digest));
  }

  /** The platforms of an image are built from one file, so any Linux one will do. */
  RegistryResponse config() throws IOException {
    JsonNode manifest = json("manifests", image.digest().orElseThrow());
    if (manifest.has("manifests")) {
      JsonNode entry =
          manifest
              .path("manifests")
              .valueStream()
              .filter(it -> it.at("/platform/os").asText().equals("linux"))
              .findFirst()
              .orElseThrow(() -> new ProtocolException("the image has no Linux platform"));
      manifest = json("manifests", entry.path("digest").asText());
    }
    return DockerRegistryApi.described(
        json("blobs", manifest.at("/config/digest").asText()).path("config"));
  }

  private JsonNode json(String kind, String digest) throws IOException {
    if (!digest.matches("sha(256|512):[0-9a-f]+")) {
      throw new ProtocolException("the manifest has an invalid digest");
    }
    HttpURLConnection response = send("GET", repository.resolve(kind + "/" + digest));
    try (InputStream body = response.getInputStream()) {
      return DockerApiClient.JSON.readTree(body.readNBytes(MAX_JSON_BYTES));
    } finally {
      response.disconnect();
    }
  }

  /** Reads one tag at a time, because a repository can have tens of thousands. */
  private String newestTag(UpdatePolicy policy, String current) throws IOException {
    String newest = current;
    URI page = repository.resolve("tags/list?n=1000");
    for (int count = 0; count < MAX_PAGES; count++) {
      HttpURLConnection response = send("GET", page);
      try (JsonParser parser = TAG_LISTS.createParser(response.getInputStream())) {
        while (parser.nextToken() != null) {
          if (parser.currentToken() == JsonToken.VALUE_STRING
              && parser.getParsingContext().inArray()) {
            newest = policy.newer(newest, parser.getText());
          }
        }
      }
      Matcher next = NEXT_PAGE.matcher(header(response, "Link"));
      if (!next.find()) {
        return newest;
      }
      page = page.resolve(next.group(1));
    }
    throw new ProtocolException("the tag list has more than " + MAX_PAGES + " pages");
  }

  /** Authenticates if needed and follows redirects. Other hosts receive no credentials. */
  private HttpURLConnection send(String method, URI first) throws IOException {
    URI uri = first;
    for (int count = 0; count <= MAX_REDIRECTS + 1; count++) {
      boolean isRegistry =
          repository.getScheme().equals(uri.getScheme())
              && repository.getAuthority().equals(uri.getAuthority());
      HttpURLConnection response = open(method, uri, authorization.filter(_ -> isRegistry));
      int status = response.getResponseCode();
      if (status == 200) {
        return response;
      }
      String challenge = header(response, "WWW-Authenticate");
      String location = header(response, "Location");
      response.disconnect();
      if (status == 401 && isRegistry && authorization.isEmpty()) {
        authorization = Optional.of(authenticate(challenge));
      } else if (status / 100 == 3 && !location.isEmpty()) {
        uri = uri.resolve(location);
      } else {
        throw new RegistryStatusException(status);
      }
    }
    throw new ProtocolException("too many redirects");
  }

  /** Like Docker, sends the password to the token server that the registry names. */
  private String authenticate(String challenge) throws IOException {
    Optional<String> basic = credential.map(login -> "Basic " + login.basicAuth());
    if (!challenge.toLowerCase(Locale.ROOT).startsWith("bearer")) {
      return basic.orElseThrow(() -> new RegistryStatusException(401));
    }
    String realm = parameter(challenge, "realm");
    String query =
        "service=%s&scope=repository:%s:pull"
            .formatted(
                URLEncoder.encode(parameter(challenge, "service"), StandardCharsets.UTF_8),
                image.repository());
    HttpURLConnection response =
        open("GET", URI.create(realm + (realm.contains("?") ? "&" : "?") + query), basic);
    try {
      if (response.getResponseCode() != 200) {
        throw new RegistryStatusException(response.getResponseCode());
      }
      JsonNode body =
          DockerApiClient.JSON.readTree(response.getInputStream().readNBytes(MAX_TOKEN_BYTES));
      return "Bearer " + body.path(body.has("token") ? "token" : "access_token").asText();
    } finally {
      response.disconnect();
    }
  }

  private static String parameter(String challenge, String name) {
    Matcher value = Pattern.compile("\\b" + name + "=\"([^\"]*)\"").matcher(challenge);
    return value.find() ? value.group(1) : "";
  }

  private static String header(HttpURLConnection response, String name) {
    return Objects.toString(response.getHeaderField(name), "");
  }

  private HttpURLConnection open(String method, URI uri, Optional<String> credentials)
      throws IOException {
    if (!"https".equals(uri.getScheme()) && !repository.getScheme().equals(uri.getScheme())) {
      throw new ProtocolException("the registry refers to a URL without HTTPS");
    }
    if (!repository.getAuthority().equals(uri.getAuthority())
        && isNodeLocal(uri)
        && !isNodeLocal(repository)) {
      throw new ProtocolException("the registry refers to a loopback or link-local address");
    }
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
    if (connection instanceof HttpsURLConnection secure) {
      tls.ifPresent(secure::setSSLSocketFactory);
    }
    connection.setRequestMethod(method);
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Accept", ACCEPT);
    credentials.ifPresent(value -> connection.setRequestProperty("Authorization", value));
    return connection;
  }

  private static boolean isNodeLocal(URI uri) throws UnknownHostException {
    return Stream.of(InetAddress.getAllByName(uri.getHost()))
        .anyMatch(
            ip -> ip.isLoopbackAddress() || ip.isLinkLocalAddress() || ip.isAnyLocalAddress());
  }
}
