package org.personalcontainers.transport.identity;

import java.util.Locale;

/** The role that a certificate grants. */
public enum CertificateRole {
  AGENT,
  MANAGER,
  USER,
  /** Read access to metrics only. */
  METRICS,
  /** No access. Identifies the ingress, which passes on the addresses of its clients. */
  INGRESS;

  /** Returns the lower-case name for use in messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
