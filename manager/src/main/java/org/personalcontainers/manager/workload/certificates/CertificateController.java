package org.personalcontainers.manager.workload.certificates;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.reconciler.ReconcilePass;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.events.EventSink;
import org.personalcontainers.manager.workload.stack.FallbackRevisions;
import org.personalcontainers.manager.workload.stack.StackRepository;

/**
 * Orders and renews certificates while this manager is the leader. All progress is in the store, so
 * the next leader can continue any order.
 */
public final class CertificateController implements AutoCloseable {
  /** The delay between passes while an order is in progress. */
  private static final Duration BUSY_INTERVAL = Duration.ofSeconds(1);

  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(20);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  private final CertificatePass.Dependencies dependencies;
  private final Supplier<Optional<ReconcilePass>> lastPass;
  private final PeriodicTask task;
  private volatile Optional<NameCache> nameCache = Optional.empty();

  /** Caches the required names with their inputs, so that compose files are parsed only once. */
  private record NameCache(
      SortedMap<StackName, DesiredStack> stacks,
      FallbackRevisions fallbacks,
      IngressSpec ingress,
      SortedSet<CertificateDomain> names) {}

  private CertificateController(
      CertificatePass.Dependencies dependencies,
      Supplier<Optional<ReconcilePass>> lastPass,
      Consumer<String> log) {
    this.dependencies = dependencies;
    this.lastPass = lastPass;
    this.task = new PeriodicTask("reconcile certificates", RETRY_DELAY, log);
  }

  /**
   * Starts the controller on its own thread.
   *
   * @param lastPass supplies the last reconcile pass, or empty if this manager is not the leader
   * @param events receives events for the event log
   */
  public static CertificateController start(
      DocumentStore store,
      AcmeGateway acme,
      ClusterStateUpdater stateUpdater,
      InstantSource clock,
      Supplier<Optional<ReconcilePass>> lastPass,
      EventSink events,
      Consumer<String> log) {
    CertificateController controller =
        createStopped(store, acme, stateUpdater, clock, lastPass, events, log);
    store.onChange(controller.task::wake);
    controller.task.start(Duration.ZERO, controller::tryPass);
    return controller;
  }

  static CertificateController createStopped(
      DocumentStore store,
      AcmeGateway acme,
      ClusterStateUpdater stateUpdater,
      InstantSource clock,
      Supplier<Optional<ReconcilePass>> lastPass,
      EventSink events,
      Consumer<String> log) {
    return new CertificateController(
        new CertificatePass.Dependencies(
            store, acme, stateUpdater, clock, events, new ChallengeWaitTimer()),
        lastPass,
        log);
  }

  private Duration tryPass() throws InterruptedException {
    try {
      runPass();
    } catch (CertificatePassAbortedException e) {
      return BUSY_INTERVAL;
    }
    return hasDueOrder() ? BUSY_INTERVAL : IDLE_INTERVAL;
  }

  /** Orders that are backing off, possibly forever, do not shorten the interval. */
  private boolean hasDueOrder() {
    Instant now = dependencies.clock().instant();
    var certificateRepository = new CertificateRepository(dependencies.store().all());
    return certificateRepository.orders().values().stream().anyMatch(order -> order.isDue(now));
  }

  /** Runs one pass if this manager is the leader. Blocks. */
  void runPass() throws InterruptedException {
    if (dependencies.store().role() instanceof RaftRole.Leader(long term)) {
      Optional<ReconcilePass> pass = lastPass.get().filter(last -> last.term() == term);
      if (pass.isPresent()) {
        reconcile(pass.get().input());
      }
    }
  }

  private void reconcile(PlanningInput input) throws InterruptedException {
    var certificateRepository = new CertificateRepository(dependencies.store().all());
    WildcardCoverage wildcards =
        new WildcardCoverage(
            input.spec().ingress(), certificateRepository, dependencies.clock().instant());
    new CertificatePass(dependencies, input).run(wildcards.uncovered(names(input)));
  }

  private SortedSet<CertificateDomain> names(PlanningInput input) {
    IngressSpec ingress = input.spec().ingress();
    SortedMap<StackName, DesiredStack> stacks = input.stacks();
    FallbackRevisions fallbacks = FallbackRevisions.of(input);
    Optional<NameCache> cached =
        nameCache.filter(last ->
            last.stacks().equals(stacks)
                && last.fallbacks().equals(fallbacks)
                && last.ingress().equals(ingress));
    if (cached.isPresent()) {
      return cached.get().names();
    }
    SortedSet<CertificateDomain> names =
        RequiredCertificates.all(input, new StackRepository(dependencies.store().all()));
    nameCache = Optional.of(new NameCache(new TreeMap<>(stacks), fallbacks, ingress, names));
    return names;
  }

  /** Stops the controller and discards the response of any ACME request in flight. */
  @Override
  public void close() {
    task.close();
  }
}
