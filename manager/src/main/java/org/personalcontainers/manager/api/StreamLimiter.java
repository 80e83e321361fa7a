package org.personalcontainers.manager.api;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.transport.http.ServerResponse;

/** Limits the open streams of one endpoint. Thread-safe. */
final class StreamLimiter {
  private final String kind;
  private final int maxPerUser;
  private final int maxTotal;
  private final List<String> users = new ArrayList<>();

  /**
   * Creates a limiter.
   *
   * @param kind names the streams in error messages
   */
  StreamLimiter(String kind, int maxPerUser, int maxTotal) {
    this.kind = kind;
    this.maxPerUser = maxPerUser;
    this.maxTotal = maxTotal;
  }

  /** Returns a response with server-sent events, or throws 429 if a limit is reached. */
  synchronized ServerResponse open(String user, ServerResponse.StreamBody body) {
    if (isFull(user)) {
      String limit =
          users.size() < maxTotal
              ? "for %s (the limit is %d)".formatted(user, maxPerUser)
              : "on this manager (the limit is %d)".formatted(maxTotal);
      throw new ApiException(
          ErrorCode.RATE_LIMITED,
          "too many open " + kind + " streams " + limit,
          "close one and try again");
    }
    // A stream is counted only while it is written, because the server may never start to send it.
    return ServerResponse.stream(
            "text/event-stream",
            out -> {
              if (acquire(user)) {
                try {
                  body.writeTo(out);
                } finally {
                  release(user);
                }
              }
            })
        .withHeader("Cache-Control", "no-store");
  }

  private boolean isFull(String user) {
    return users.size() >= maxTotal || Collections.frequency(users, user) >= maxPerUser;
  }

  private synchronized boolean acquire(String user) {
    return !isFull(user) && users.add(user);
  }

  private synchronized void release(String user) {
    users.remove(user);
  }
}
