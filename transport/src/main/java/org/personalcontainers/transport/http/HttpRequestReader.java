package org.personalcontainers.transport.http;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.transport.identity.RemotePeer;

/** Reads requests strictly, because the client may be untrusted. */
record HttpRequestReader(ConnectionInput in, ServerLimits limits, RemotePeer peer) {
  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");

  /** A parsed request head whose body has not been read. */
  record ParsedHead(
      String method,
      RequestTarget target,
      int length,
      boolean keepAlive,
      boolean expectsContinue,
      java.util.Map<String, String> headers) {
    ServerRequest with(byte[] body, RemotePeer peer, Optional<InetAddress> origin) {
      return new ServerRequest(method, target.path(), target.query(), body, peer, origin, headers);
    }
  }

  ParsedHead readHead() throws IOException {
    HttpHead head = HttpHead.read(in, limits.headBytes(), ServerLimits.MAX_HEADERS);
    List<String> fields = List.of(head.start().split(" ", -1));
    if (fields.size() != 3 || !HttpHead.isToken(fields.getFirst())) {
      throw new MalformedHttpException(400, "invalid request line");
    }
    if (!fields.getLast().equals("HTTP/1.1")) {
      throw new MalformedHttpException(505, "only HTTP/1.1 is supported");
    }
    if (!METHODS.contains(fields.getFirst())) {
      throw new MalformedHttpException(
          501, "unsupported method; supported methods are " + String.join(", ", METHODS));
    }
    checkFraming(head);
    return new ParsedHead(
        fields.getFirst(),
        target(fields.get(1)),
        length(head),
        !head.hasToken("connection", "close"),
        head.hasToken("expect", "100-continue"),
        head.fields().entrySet().stream()
            .collect(
                java.util.stream.Collectors.toMap(
                    java.util.Map.Entry::getKey, e -> String.join(",", e.getValue()))));
  }

  private static void checkFraming(HttpHead head) throws MalformedHttpException {
    if (head.all("host").size() != 1) {
      throw new MalformedHttpException(400, "exactly one Host header is required");
    }
    if (!head.all("transfer-encoding").isEmpty()) {
      throw new MalformedHttpException(
          501, "Transfer-Encoding is not supported; use Content-Length");
    }
  }

  private static RequestTarget target(String raw) throws MalformedHttpException {
    try {
      return RequestTarget.parse(raw);
    } catch (IllegalArgumentException e) {
      throw new MalformedHttpException(400, String.valueOf(e.getMessage()));
    }
  }

  private int length(HttpHead head) throws MalformedHttpException {
    int max =
        switch (peer) {
          case RemotePeer.LocalUser user -> limits.bodyBytes();
          case RemotePeer.Certified certified -> limits.bodyBytes();
          case RemotePeer.Unauthenticated unauthenticated -> limits.unauthenticatedBodyBytes();
          case RemotePeer.Anonymous anonymous -> limits.unauthenticatedBodyBytes();
        };
    long length = Math.max(0, head.length());
    if (length > max) {
      throw new MalformedHttpException(413, "request body is larger than " + max + " bytes");
    }
    return (int) length;
  }
}
