package org.personalcontainers.core.json;

import java.nio.charset.StandardCharsets;

/**
 * What an upgrade of a node would do.
 *
 * @param installed the version of Personal Containers
 * @param available the version that it would install; the installed one if there is no other
 * @param packages the number of packages that it would change
 */
public record PendingUpdates(
    String installed, String available, int packages, boolean rebootRequired) {
  public static PendingUpdates decode(String json) {
    return JsonCodec.of(PendingUpdates.class).read(json.getBytes(StandardCharsets.UTF_8));
  }
}
