package org.personalcontainers.manager.store;

import java.util.Comparator;
import java.util.regex.Pattern;
import org.personalcontainers.core.value.NodeName;

/**
 * Identifies a Raft member by its node and its current key. A node that has lost its disk has a new
 * key, so it rejoins as a different member.
 *
 * @param fingerprint a prefix of the key's fingerprint, in hexadecimal
 */
public record MemberId(NodeName node, String fingerprint) implements Comparable<MemberId> {
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{8,64}");

  public MemberId {
    if (!FINGERPRINT.matcher(fingerprint).matches()) {
      throw new IllegalArgumentException(
          "the fingerprint of " + node + " must have 8 to 64 lowercase hexadecimal digits");
    }
  }

  /** Parses the output of {@link #toString}. */
  public static MemberId parse(String text) {
    int dot = text.indexOf('.');
    if (dot < 0) {
      throw new IllegalArgumentException("member ID must have the form NODE.FINGERPRINT");
    }
    return new MemberId(new NodeName(text.substring(0, dot)), text.substring(dot + 1));
  }

  @Override
  public int compareTo(MemberId other) {
    return Comparator.comparing(MemberId::node)
        .thenComparing(MemberId::fingerprint)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return node + "." + fingerprint;
  }
}
