package org.personalcontainers.agent.docker.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateValidityErrorTest {
  private static final String X509_ERROR = "x509: certificate has expired or is not yet valid";

  private static CertificateValidityError parse(String text) {
    return CertificateValidityError.parse(text).orElseThrow();
  }

  /** A restart does not help a machine that was off for longer than its certificate was valid. */
  @Test
  void expiredCertificateErrorStillApplies() {
    CertificateValidityError error =
        parse(
            "certificate (1 - 2wr) not valid after Fri, 25 Jun 2021 01:41:00 UTC, and it is"
                + " currently Mon, 27 Sep 2021 10:15:14 UTC: "
                + X509_ERROR);
    assertTrue(error.appliesAt(Instant.parse("2021-09-27T10:15:14Z")));
    assertFalse(error.appliesAt(Instant.parse("2021-06-25T01:40:00Z")));
  }

  @Test
  void notYetValidErrorAppliesUntilClockIsSet() {
    CertificateValidityError error =
        parse(X509_ERROR + ": current time 1970-01-01T00:00:26Z is before 2026-07-30T09:14:00Z");
    assertTrue(error.appliesAt(Instant.EPOCH));
    assertFalse(error.appliesAt(Instant.parse("2026-07-30T09:15:00Z")));
  }

  @Test
  void errorWithoutTimestampDoesNotApply() {
    assertFalse(parse(X509_ERROR).appliesAt(Instant.EPOCH));
    assertFalse(
        parse("not valid after Xyz, 99 Jun 2021 01:41:00 UTC: " + X509_ERROR).bound().isPresent());
    assertEquals(Optional.empty(), CertificateValidityError.parse("no space left on device"));
  }
}
