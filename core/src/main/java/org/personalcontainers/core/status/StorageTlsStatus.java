package org.personalcontainers.core.status;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A node's TLS configuration for Gluster.
 *
 * @param key the public key, X.509-encoded in base64; empty until the agent has created one
 */
public record StorageTlsStatus(Mode mode, Optional<String> key, Optional<Certificate> certificate) {
  public static final StorageTlsStatus NONE =
      new StorageTlsStatus(Mode.OFF, Optional.empty(), Optional.empty());

  /** Whether the node's Gluster processes require TLS on the management port. */
  public enum Mode {
    OFF,
    ON,
    /** The setting has changed, but some processes may still use the previous one. */
    RESTART_PENDING;

    public static Mode of(boolean enabled) {
      return enabled ? ON : OFF;
    }
  }

  /**
   * The node's certificate from the storage CA.
   *
   * @param name its common name
   * @param trusted the common names that the node accepts from other machines
   * @param renewalDue decided by the node's clock, because the planner has none
   */
  public record Certificate(
      String name, SortedSet<String> trusted, Instant expires, boolean renewalDue) {
    public Certificate {
      trusted = SortedCopies.copy(trusted);
    }
  }

  public StorageTlsStatus withMode(Mode value) {
    return new StorageTlsStatus(value, key, certificate);
  }

  public StorageTlsStatus withKey(String value) {
    return new StorageTlsStatus(mode, Optional.of(value), Optional.empty());
  }

  public StorageTlsStatus withCertificate(Certificate value) {
    return new StorageTlsStatus(mode, key, Optional.of(value));
  }
}
