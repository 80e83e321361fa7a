package org.personalcontainers.manager.workload.certificates;

/**
 * Aborts a certificate pass after a concurrent change or a failed commit. The next pass starts from
 * the current state.
 */
final class CertificatePassAbortedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CertificatePassAbortedException(String reason) {
    super(reason);
  }
}
