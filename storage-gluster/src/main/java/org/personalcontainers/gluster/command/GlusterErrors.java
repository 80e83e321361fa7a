package org.personalcontainers.gluster.command;

import java.util.stream.Stream;
import org.personalcontainers.core.port.DaemonResult;

/** Classifies glusterd's error messages. */
public final class GlusterErrors {
  private GlusterErrors() {}

  static DaemonResult classify(String text) {
    if (isLockConflict(text)) {
      return new DaemonResult.Busy(text);
    }
    // The self-heal daemon has just started or is not connected to its bricks yet.
    if (containsAny(text, "brick op 'Heal' failed", "Self-heal daemon is not running")) {
      return new DaemonResult.Busy(text);
    }
    // Some peers may have applied the change and others not.
    if (containsAny(text, "Commit failed on ", "timed out", "Connection failed")) {
      return new DaemonResult.Indeterminate(text);
    }
    return new DaemonResult.Rejected(text);
  }

  /** Another transaction holds the lock. Nothing was changed. */
  public static boolean isLockConflict(String text) {
    return containsAny(text, "Another transaction", "Locking failed on ");
  }

  /** The local glusterd has partly applied the change, and no peer has received it. */
  public static boolean isLocalCommitFailure(String text) {
    return containsAny(text, "Commit failed on localhost");
  }

  /** Returns true if the only complaint is that bricks are on the root partition. */
  public static boolean isOnlyRootPartitionWarning(String text) {
    return !text.isBlank()
        && text.lines().allMatch(line -> line.contains("is being created in the root partition"));
  }

  private static boolean containsAny(String text, String... phrases) {
    return Stream.of(phrases).anyMatch(text::contains);
  }
}
