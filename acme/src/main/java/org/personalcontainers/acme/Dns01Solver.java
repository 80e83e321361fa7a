package org.personalcontainers.acme;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.personalcontainers.acme.dns.ChallengeRecord;
import org.personalcontainers.acme.dns.ExceptionMessages;
import org.personalcontainers.acme.dns.WritableZone;
import org.personalcontainers.acme.dns.WritableZoneFactory;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.value.DomainName;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.exception.AcmeException;

/**
 * Solves DNS-01 challenges: publishes the TXT records and removes them after the ACME server has
 * validated them.
 *
 * @param timeout how long to wait for a change to reach the zone's name servers
 */
record Dns01Solver(WritableZone zone, Duration timeout) {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final long POLL_MILLIS = 1_000;

  static Dns01Solver of(SolverConfig.Dns config) throws IOException {
    return new Dns01Solver(WritableZoneFactory.of(config), TIMEOUT);
  }

  /** Triggers validation by the ACME server. Returns the failure, or empty on success. */
  interface Validation {
    Optional<AcmeResponse> validate() throws AcmeException, InterruptedException;
  }

  /** Returns the failure, or empty if all authorizations are valid. */
  Optional<AcmeResponse> solve(Order order) throws AcmeException, InterruptedException {
    List<Authorization> pending = AcmeAuthorizations.pending(order);
    int batchSize = zone.sharesRecords() ? 1 : Math.max(1, pending.size());
    for (List<Authorization> batch :
        pending.stream().gather(Gatherers.windowFixed(batchSize)).toList()) {
      List<ChallengeRecord> records = new ArrayList<>();
      for (Authorization authorization : batch) {
        records.add(recordFor(authorization));
      }
      Optional<AcmeResponse> failure = solve(records, () -> validateAll(batch));
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  /**
   * Leaves the records in place until the ACME server has accepted or rejected them. Until then the
   * server may still query them, and the next attempt resumes this order with the same records.
   */
  Optional<AcmeResponse> solve(List<ChallengeRecord> records, Validation validation)
      throws AcmeException, InterruptedException {
    Optional<String> problem = publish(records);
    if (problem.isPresent()) {
      return Optional.of(new AcmeResponse.Inconclusive(problem.get()));
    }
    try {
      Optional<AcmeResponse> response = validation.validate();
      if (response.filter(AcmeResponse.Inconclusive.class::isInstance).isEmpty()) {
        cleanUp(records);
      }
      return response;
    } catch (AcmeException e) {
      if (AcmeClient.classify(e) instanceof AcmeResponse.Rejected) {
        cleanUp(records);
      }
      throw e;
    }
  }

  private static ChallengeRecord recordFor(Authorization authorization) throws AcmeException {
    return new ChallengeRecord(
        new DomainName(authorization.getIdentifier().getDomain()),
        AcmeAuthorizations.challenge(authorization, Dns01Challenge.class).getDigest());
  }

  private static Optional<AcmeResponse> validateAll(List<Authorization> pending)
      throws AcmeException, InterruptedException {
    for (Authorization authorization : pending) {
      Optional<AcmeResponse> failure =
          AcmeAuthorizations.validate(
              authorization, AcmeAuthorizations.challenge(authorization, Dns01Challenge.class));
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  /**
   * Publishes the records. Returns why the ACME server would not find them, or empty if it would.
   */
  Optional<String> publish(List<ChallengeRecord> records) throws InterruptedException {
    try {
      for (ChallengeRecord record : records) {
        zone.add(record);
      }
      return awaitPropagation(records);
    } catch (IOException e) {
      return Optional.of(describe(e));
    }
  }

  private static String describe(IOException e) {
    return Optional.ofNullable(e.getMessage()).orElseGet(() -> ExceptionMessages.of(e));
  }

  private Optional<String> awaitPropagation(List<ChallengeRecord> records)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (ChallengeRecord record : records) {
      while (!zone.isPropagated(record)) {
        if (System.nanoTime() > deadline) {
          return Optional.of(
              "the name servers of %s do not serve the TXT record %s yet"
                  .formatted(record.domain(), record.name()));
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
    return Optional.empty();
  }

  /** Removes the records. A leftover record is harmless, so errors are only logged. */
  void cleanUp(List<ChallengeRecord> records) throws InterruptedException {
    for (ChallengeRecord record : records) {
      try {
        zone.remove(record);
      } catch (IOException e) {
        System.err.println("cannot remove TXT record " + record.name() + ": " + describe(e));
      }
    }
  }
}
