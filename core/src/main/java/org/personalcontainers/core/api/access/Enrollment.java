package org.personalcontainers.core.api.access;

import org.personalcontainers.core.api.UserName;

/** The requests and responses for enrolling a remote pcctl user or a metrics client. */
public final class Enrollment {
  private Enrollment() {}

  /** A request for an enrollment code. */
  public record Request(Purpose purpose) {}

  /** What the certificate of the enrolled client can be used for. */
  public enum Purpose {
    /** The API, with the user's role. */
    API,
    /** Only the metrics of managers and agents. */
    METRICS
  }

  /**
   * Sent to the leader by a follower that has verified a proof.
   *
   * @param id the id of the code
   * @param fingerprint the key of the enrolled client
   */
  public record Completion(String id, String fingerprint) {}

  /** A one-time enrollment code for {@code pcctl context add}. It is empty for a dry run. */
  public record Created(UserName name, String code, long ttlSeconds) {}

  /**
   * Sent by {@code pcctl context add} over a TLS connection authenticated with the user's key.
   * Neither the private key nor the code is sent; see docs/reference/api.md.
   *
   * @param id the id of the code
   * @param proof proves that the user knows the code
   */
  public record RedeemRequest(String id, String proof) {}

  /**
   * The credentials of an enrolled user.
   *
   * @param certificate the user's certificate, in PEM
   * @param ca the cluster CA certificate, in PEM
   * @param proof proves that the cluster knows the code
   */
  public record Credentials(
      UserName name, String cluster, String certificate, String ca, String proof) {}
}
