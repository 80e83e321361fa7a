package org.personalcontainers.acme;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.personalcontainers.acme.dns.ChallengeRecord;
import org.personalcontainers.acme.dns.WritableZone;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.value.DomainName;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.toolbox.JSON;

class Dns01SolverTest {
  private static final List<ChallengeRecord> RECORDS =
      List.of(
          new ChallengeRecord(new DomainName("example.org"), "one"),
          new ChallengeRecord(new DomainName("a.example.org"), "two"));

  /** A zone in which a record propagates on the second query after any removal. */
  private static final class SlowZone implements WritableZone {
    private final Set<ChallengeRecord> records = new LinkedHashSet<>();
    private int queries;
    private Optional<String> error = Optional.empty();

    @Override
    public void add(ChallengeRecord challenge) throws IOException {
      if (error.isPresent()) {
        throw new IOException(error.get());
      }
      records.add(challenge);
    }

    @Override
    public List<String> read(String name, RecordType type) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void write(String name, RecordType type, String value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void remove(ChallengeRecord challenge) throws IOException {
      if (error.isPresent()) {
        throw new IOException(error.get());
      }
      records.remove(challenge);
      queries = 0;
    }

    @Override
    public boolean isPropagated(ChallengeRecord challenge) {
      return records.contains(challenge) && queries++ > 0;
    }
  }

  private final SlowZone zone = new SlowZone();

  @Test
  void publishesAndRemovesRecords() throws InterruptedException {
    Dns01Solver solver = new Dns01Solver(zone, Duration.ofSeconds(20));
    assertEquals(Optional.empty(), solver.publish(RECORDS));
    assertEquals(Set.copyOf(RECORDS), zone.records);
    solver.cleanUp(RECORDS);
    assertEquals(Set.of(), zone.records);
  }

  @Test
  void keepsUnpropagatedRecordsForNextAttempt() throws Exception {
    Dns01Solver solver = new Dns01Solver(zone, Duration.ofNanos(-1));
    List<Set<ChallengeRecord>> observed = new ArrayList<>();
    Dns01Solver.Validation validation =
        () -> {
          observed.add(Set.copyOf(zone.records));
          return Optional.empty();
        };
    assertInstanceOf(
        AcmeResponse.Inconclusive.class, solver.solve(RECORDS, validation).orElseThrow());
    assertEquals(List.of(), observed);
    assertEquals(Optional.empty(), solver.solve(RECORDS, validation));
    assertEquals(List.of(Set.copyOf(RECORDS)), observed);
    assertEquals(Set.of(), zone.records);
  }

  @Test
  void keepsRecordsUntilValidationIsDecided() throws Exception {
    Dns01Solver solver = new Dns01Solver(zone, Duration.ofSeconds(20));
    Optional<AcmeResponse> inconclusive =
        Optional.of(new AcmeResponse.Inconclusive("still validating"));
    assertEquals(inconclusive, solver.solve(RECORDS, () -> inconclusive));
    assertEquals(Set.copyOf(RECORDS), zone.records);
    Dns01Solver.Validation networkFailure =
        () -> {
          throw new AcmeNetworkException(new IOException("the response was lost"));
        };
    assertThrows(AcmeNetworkException.class, () -> solver.solve(RECORDS, networkFailure));
    assertEquals(Set.copyOf(RECORDS), zone.records);
    Optional<AcmeResponse> rejection =
        Optional.of(new AcmeResponse.Rejected("rejected", Optional.empty()));
    assertEquals(rejection, solver.solve(RECORDS, () -> rejection));
    assertEquals(Set.of(), zone.records);
  }

  /** The next order has different records, so these would never be removed. */
  @Test
  void removesRecordsAfterServerError() throws Exception {
    Problem rejection =
        new Problem(
            JSON.parse("{\"type\":\"urn:ietf:params:acme:error:unauthorized\"}"),
            URI.create("https://acme.example.org/").toURL());
    Dns01Solver.Validation validation =
        () -> {
          throw new AcmeServerException(rejection);
        };
    Dns01Solver solver = new Dns01Solver(zone, Duration.ofSeconds(20));
    assertThrows(AcmeServerException.class, () -> solver.solve(RECORDS, validation));
    assertEquals(Set.of(), zone.records);
  }

  @Test
  void namesRecordThatHasNotPropagated() throws InterruptedException {
    Optional<String> problem = new Dns01Solver(zone, Duration.ofNanos(-1)).publish(RECORDS);
    assertTrue(problem.orElse("").contains("_acme-challenge.example.org"), problem::toString);
  }

  @Test
  void reportsProviderErrorAndIgnoresCleanupFailure() throws InterruptedException {
    zone.error = Optional.of("no such zone");
    Dns01Solver solver = new Dns01Solver(zone, Duration.ZERO);
    assertEquals(Optional.of("no such zone"), solver.publish(RECORDS));
    solver.cleanUp(RECORDS);
  }
}
