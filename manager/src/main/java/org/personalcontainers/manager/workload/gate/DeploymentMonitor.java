package org.personalcontainers.manager.workload.gate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.core.api.workload.StackList.State;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.HealthGate.Cause;
import org.personalcontainers.core.compose.HealthGate.Problem;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.manager.workload.gate.HealthGateController.Timing;
import org.personalcontainers.manager.workload.gate.IngressCheck.Health;

/**
 * Decides whether one deployment is healthy. Its services must stay up for the monitor period, and
 * then their health paths must respond through the ingress. The timers are in memory, so a new
 * leader starts them again. Not thread-safe.
 */
final class DeploymentMonitor {
  private final Timing timing;
  private final HealthGate gate;
  private final HealthCriteria criteria;

  /** False if the ingress is not deployed, so that waiting for it is pointless. */
  private final boolean hasIngress;

  private final Function<IngressCheck, CompletableFuture<IngressCheck.Result>> send;

  private final Timer running = new Timer();
  private final Timer failing = new Timer();
  private final Timer recovering = new Timer();
  private final Timer responding = new Timer();
  private final Timer erroring = new Timer();
  private final Timer unreachable = new Timer();
  private final Timer lastRequest = new Timer();
  private final Map<ServiceName, Timer> databaseStarts = new HashMap<>();
  private final Set<ServiceName> failedServices = new HashSet<>();
  private List<CompletableFuture<IngressCheck.Result>> requests = List.of();

  enum Decision {
    PASS,
    FAIL,
    ROLL_BACK
  }

  record Verdict(Decision decision, List<Problem> problems) {}

  /** Measures how long a condition has been true. */
  private static final class Timer {
    private Optional<Duration> start = Optional.empty();

    /** Starts the timer if it is stopped. */
    boolean hasRun(Duration period, Duration now) {
      start = start.or(() -> Optional.of(now));
      return now.minus(start.get()).compareTo(period) >= 0;
    }

    boolean isStarted() {
      return start.isPresent();
    }

    void restart(Duration now) {
      start = Optional.of(now);
    }

    void stop() {
      start = Optional.empty();
    }
  }

  DeploymentMonitor(
      Timing timing,
      HealthGate gate,
      HealthCriteria criteria,
      boolean hasIngress,
      Function<IngressCheck, CompletableFuture<IngressCheck.Result>> send) {
    this.timing = timing;
    this.gate = gate;
    this.criteria = criteria;
    this.hasIngress = hasIngress;
    this.send = send;
  }

  /** Returns whether a verdict can become due without a new observation. */
  boolean isTiming() {
    return isPending() && (running.isStarted() || failing.isStarted());
  }

  private boolean isPending() {
    return gate.status() == HealthGate.Status.PENDING;
  }

  /**
   * Evaluates an observation. A deployment that has already failed can only pass.
   *
   * @param startingDatabases the databases that are initializing or recovering
   * @param rejection Docker's reason for rejecting the stack
   * @param awaitsRegistry whether a pull has failed for a reason that is not known yet
   * @param now the time on a monotonic clock
   */
  Optional<Verdict> evaluate(
      List<StackList.Service> services,
      List<ServiceName> startingDatabases,
      Optional<String> rejection,
      boolean awaitsRegistry,
      Duration now) {
    databaseStarts.keySet().retainAll(startingDatabases);
    Optional<Verdict> verdict;
    if (services.stream().allMatch(service -> service.state() == State.RUNNING)) {
      verdict = whileRunning(now);
    } else {
      running.stop();
      responding.stop();
      unreachable.stop();
      requests = List.of();
      verdict =
          whileNotRunning(services, rejection, awaitsRegistry, now)
              .or(() -> whileDatabasesStart(startingDatabases, now));
    }
    return verdict.filter(found -> isPending() || found.decision() == Decision.PASS);
  }

  private Optional<Verdict> whileNotRunning(
      List<StackList.Service> services,
      Optional<String> rejection,
      boolean awaitsRegistry,
      Duration now) {
    List<Problem> reverted = problems(services, State.ROLLED_BACK, Cause.UPDATE_FAILED);
    List<Problem> problems =
        rejection
            .map(reason -> List.of(new Problem(Cause.DEPLOY_REJECTED, Optional.empty(), reason)))
            .orElseGet(() -> problems(services, State.FAILED, Cause.TASKS_FAILED));
    if (reverted.isEmpty() && problems.isEmpty()) {
      // A task that swarm restarts looks like a starting one, so the timer keeps running for a
      // while.
      if (recovering.hasRun(timing.failureTimeout(), now)) {
        failing.stop();
      }
      return Optional.empty();
    }
    recovering.stop();
    if (!reverted.isEmpty()) {
      // A busy swarm reports the reason later than the rollback.
      boolean hasReason =
          !awaitsRegistry
              && services.stream()
                  .filter(found -> found.state() == State.ROLLED_BACK)
                  .map(StackList.Service::note)
                  .noneMatch(String::isEmpty);
      return Optional.of(failure(reverted))
          .filter(_ -> failing.hasRun(timing.failureTimeout(), now) || hasReason);
    }
    Verdict verdict = failure(problems);
    problems.forEach(problem -> problem.service().ifPresent(failedServices::add));
    if (verdict.decision() == Decision.FAIL
        && rejection.isEmpty()
        && services.stream().anyMatch(this::isStartingWithoutFailure)) {
      // Many apps exit until their database runs, which can take minutes if it is being pulled.
      failing.restart(now);
    }
    Duration timeout =
        verdict.decision() == Decision.ROLL_BACK
            ? timing.rollbackTimeout()
            : timing.failureTimeout();
    return Optional.of(verdict).filter(_ -> failing.hasRun(timeout, now));
  }

  /** A rollback would interrupt a long recovery or upgrade, so the deployment only fails. */
  private Optional<Verdict> whileDatabasesStart(List<ServiceName> databases, Duration now) {
    String message =
        "the database does not accept connections %d minutes after its start"
            .formatted(DatabaseEngine.START_TIMEOUT.toMinutes());
    List<Problem> problems = new ArrayList<>();
    for (ServiceName database : databases) {
      if (databaseStarts
          .computeIfAbsent(database, _ -> new Timer())
          .hasRun(DatabaseEngine.START_TIMEOUT, now)) {
        problems.add(new Problem(Cause.TASKS_FAILED, Optional.of(database), message));
      }
    }
    return problems.isEmpty()
        ? Optional.empty()
        : Optional.of(new Verdict(Decision.FAIL, problems));
  }

  private boolean isStartingWithoutFailure(StackList.Service service) {
    return service.state() == State.STARTING && !failedServices.contains(service.name());
  }

  private static List<Problem> problems(
      List<StackList.Service> services, State state, Cause cause) {
    return services.stream()
        .filter(service -> service.state() == state)
        .map(service ->
            new Problem(
                cause,
                Optional.of(service.name()),
                service.note().isEmpty() ? "swarm reported no error" : service.note()))
        .toList();
  }

  /** A rollback does not repair the tasks of a service that the deployment did not change. */
  private Verdict failure(List<Problem> problems) {
    boolean isRevertible =
        !criteria.revertible().isEmpty()
            && problems.stream()
                .anyMatch(problem ->
                    problem.cause() != Cause.TASKS_FAILED
                        || problem.service().filter(criteria.revertible()::contains).isPresent());
    return new Verdict(isRevertible ? Decision.ROLL_BACK : Decision.FAIL, problems);
  }

  private Optional<Verdict> whileRunning(Duration now) {
    if (!running.hasRun(monitorPeriod(), now)) {
      return Optional.empty();
    }
    if (criteria.checks().isEmpty()) {
      return pass(List.of());
    }
    Duration interval = isPending() ? timing.requestInterval() : timing.failureTimeout();
    if (requests.isEmpty() && (!lastRequest.isStarted() || lastRequest.hasRun(interval, now))) {
      lastRequest.restart(now);
      requests = criteria.checks().stream().map(send).toList();
    }
    if (requests.isEmpty() || !requests.stream().allMatch(CompletableFuture::isDone)) {
      return Optional.empty();
    }
    List<CompletableFuture<IngressCheck.Result>> done = requests;
    requests = List.of();
    return evaluateResponses(done.stream().map(CompletableFuture::join).toList(), now);
  }

  /** A container that exits at once is briefly reported as running, also after each restart. */
  private Duration monitorPeriod() {
    if (failing.isStarted() || !isPending()) {
      return timing.recoveryPeriod();
    }
    return criteria.hasHealthchecks() ? Duration.ZERO : timing.monitorPeriod();
  }

  private Optional<Verdict> evaluateResponses(List<IngressCheck.Result> results, Duration now) {
    Health worst =
        results.stream().map(IngressCheck.Result::health).max(Health::compareTo).orElseThrow();
    List<Problem> problems =
        results.stream()
            .filter(result -> result.health() == worst)
            .flatMap(result -> result.problem().stream())
            .toList();
    boolean hasHealthPath =
        criteria.checks().stream().anyMatch(check -> check.healthPath().isPresent());
    return switch (worst) {
      case HEALTHY -> {
        unreachable.stop();
        yield !hasHealthPath || responding.hasRun(timing.responsePeriod(), now)
            ? pass(List.of())
            : Optional.empty();
      }
      case UNKNOWN -> {
        responding.stop();
        erroring.stop();
        boolean hasWaited = !hasIngress || unreachable.hasRun(timing.rollbackTimeout(), now);
        boolean wasUnhealthy =
            gate.problems().stream().anyMatch(problem -> problem.cause() == Cause.REQUEST_FAILED);
        yield hasWaited && !wasUnhealthy ? pass(problems) : Optional.empty();
      }
      case UNHEALTHY -> {
        responding.stop();
        unreachable.stop();
        if (!erroring.hasRun(timing.rollbackTimeout(), now)) {
          yield Optional.empty();
        }
        yield hasHealthPath ? Optional.of(failure(problems)) : pass(problems);
      }
    };
  }

  private static Optional<Verdict> pass(List<Problem> warnings) {
    return Optional.of(new Verdict(Decision.PASS, warnings));
  }
}
