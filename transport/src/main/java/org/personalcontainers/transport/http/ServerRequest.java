package org.personalcontainers.transport.http;

import java.net.InetAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * A complete request within the server's limits.
 *
 * @param path decoded; without empty, "." or ".." segments, control characters or encoded slashes
 * @param query decoded; without duplicate names
 * @param body shared, not copied; handlers must not modify it
 * @param origin the client's network address; empty for a local request
 * @param headers by lower-case name; the values of a repeated header are joined with commas
 */
@SuppressWarnings(
    "ArrayRecordComponent") // Instances are never compared, and a copy would double the memory.
public record ServerRequest(
    String method,
    String path,
    SortedMap<String, String> query,
    byte[] body,
    RemotePeer peer,
    Optional<InetAddress> origin,
    Map<String, String> headers) {

  /** Creates a request without headers. */
  public ServerRequest(
      String method,
      String path,
      SortedMap<String, String> query,
      byte[] body,
      RemotePeer peer,
      Optional<InetAddress> origin) {
    this(method, path, query, body, peer, origin, Map.of());
  }

  /** Creates a local request. */
  public ServerRequest(
      String method, String path, SortedMap<String, String> query, byte[] body, RemotePeer peer) {
    this(method, path, query, body, peer, Optional.empty());
  }

  /** Returns a query parameter. Throws IllegalArgumentException if it is invalid. */
  public <T> Optional<T> query(ApiParameter<T> parameter) {
    return Optional.ofNullable(query.get(parameter.name())).map(parameter::parse);
  }

  /** Returns a query parameter. Throws IllegalArgumentException if it is invalid or missing. */
  public <T> T require(ApiParameter<T> parameter) {
    return query(parameter)
        .orElseThrow(() -> new IllegalArgumentException("missing parameter " + parameter.name()));
  }

  /** Decodes the body. Throws {@link DecodeException} if it is invalid. */
  public <Q> Q body(ApiEndpoint<Q, ?> endpoint) {
    return JsonCodec.of(endpoint.requestType()).read(body);
  }

  /** Returns the value of a header. The name is case-insensitive. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
  }

  public boolean isFromManager() {
    return peer instanceof RemotePeer.Certified certified
        && certified.role() == CertificateRole.MANAGER;
  }
}
