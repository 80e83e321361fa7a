package org.personalcontainers.manager.cluster.membership;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * Names Raft groups. A recovery starts a new group, so that the members of the old one cannot reach
 * it. Its name consists of the name of the cluster's first group, the epoch and a random suffix.
 */
public final class RaftGroupNames {
  private RaftGroupNames() {}

  public static String first() {
    return random(16);
  }

  public static String afterRecovery(String former, long epoch) {
    return firstOf(former) + "-" + epoch + "-" + random(4);
  }

  /** Returns whether a recovery has replaced the other group with the current one. */
  static boolean isReplaced(String other, String current) {
    return firstOf(other).equals(firstOf(current)) && epochOf(other) < epochOf(current);
  }

  private static String firstOf(String group) {
    return group.split("-", -1)[0];
  }

  private static long epochOf(String group) {
    return group.matches("\\w+-\\d{1,18}-\\w+") ? Long.parseLong(group.split("-", -1)[1]) : 0;
  }

  private static String random(int length) {
    byte[] bytes = new byte[length];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
