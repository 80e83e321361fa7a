package org.personalcontainers.manager.monitoring.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.personalcontainers.core.api.cluster.MaintenanceStatus;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.doctor.DiagnosticCheck;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.operation.ClusterTask.SelfTest;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.operation.DataTask;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationScope;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.plan.BlockPlacement;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.operation.OperationService;
import org.personalcontainers.manager.control.operation.RunningOperation;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.history.BlockStoreEditor;
import org.personalcontainers.manager.workload.placement.VolumePlacement;

/** Starts a self-test and records the result of each check. A failed check does not end it. */
public record SelfTestHandler(ApiContext context) implements OperationHandler<SelfTest> {
  private static final Duration CHECK_LIMIT = Duration.ofMinutes(3);
  private static final long SLOW_SYNC_MICROS = 25_000;
  private static final String REMEDY = "To find the cause, run: pcctl cluster doctor";

  public MaintenanceStatus.Started start(RequestContext request) throws InterruptedException {
    OperationService.checkNoConflict(context.state(), new OperationScope.OfEachNode());
    PlanningInput input = context.lastPass().input();
    List<NodeName> nodes = List.copyOf(input.spec().nodes().keySet());
    List<SelfTest.Check> checks = new ArrayList<>();
    for (SelfTest.Type type :
        List.of(SelfTest.Type.MACHINE, SelfTest.Type.DISK, SelfTest.Type.NETWORK)) {
      nodes.forEach(node -> checks.add(new SelfTest.Check(type, node)));
    }
    List<DiagnosticResult> skipped = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    Optional<String> obstacle = VolumePlacement.blockVolumeObstacle(input);
    if (obstacle.isEmpty() && !input.spec().storage().hasBlockStore()) {
      warnings.add("the test adds the empty block store, which stays for the volumes of apps");
      addBlockStore(request);
    }
    if (obstacle.isEmpty()) {
      nodes.forEach(node -> checks.add(new SelfTest.Check(SelfTest.Type.VOLUME, node)));
      // The first node reads what the last one has written.
      NodeName first =
          nodes.stream()
              .filter(new BlockPlacement(input)::hasStore)
              .findFirst()
              .orElse(nodes.getFirst());
      checks.add(new SelfTest.Check(SelfTest.Type.VOLUME, first));
      checks.add(new SelfTest.Check(SelfTest.Type.CLEANUP, first));
    } else {
      skipped.add(
          DiagnosticCheck.ofCluster("volume")
              .skipped("No block volume is tested, because " + obstacle.get() + "."));
      warnings.add(skipped.getFirst().message());
    }
    var volume =
        new BlockVolumeName(SelfTest.STACK + "_" + UUID.randomUUID().toString().substring(24));
    return new MaintenanceStatus.Started(
        List.of(
            new OperationService(context)
                .start(request, new SelfTest(volume, checks, 0, 0, skipped))),
        warnings);
  }

  private void addBlockStore(RequestContext request) throws InterruptedException {
    if (!request.isDryRun()) {
      context.changeReadingStore(state ->
          BlockStoreEditor.add(
                  new StateChangeRequest.Proposal.Accepted(state),
                  context.history(),
                  context.clock().instant(),
                  request.actor())
              .orElseThrow(() ->
                  ApiException.conflict(
                      "cannot add the block store to cluster.yml",
                      "set block_volumes: true under storage: pcctl cluster edit")));
    }
  }

  /** Returns the results of the newest self-test in the history of operations. */
  public DiagnosticReport report() {
    List<DiagnosticResult> results =
        context.state().ledger().operations().all().reversed().stream()
            .flatMap(it ->
                it.task() instanceof SelfTest task ? Stream.of(task.results()) : Stream.empty())
            .findFirst()
            .orElse(List.of());
    return new DiagnosticReport(
        results.stream().flatMap(it -> it.node().stream()).distinct().toList(), results);
  }

  @Override
  public Class<SelfTest> type() {
    return SelfTest.class;
  }

  @Override
  public Wait advance(RunningOperation running, SelfTest task) throws InterruptedException {
    PlanningInput input = context.lastPass().input();
    if (!input.ledger().operations().all().contains(running.operation())) {
      return Wait.WORK;
    }
    Optional<DiagnosticResult> result =
        running.elapsed().compareTo(CHECK_LIMIT) > 0
            ? Optional.of(timedOut(task))
            : result(input, running.operation(), task);
    if (result.isPresent()) {
      enter(running, task.with(result.get()));
    }
    return Wait.WORK;
  }

  private static DiagnosticCheck check(SelfTest task) {
    return DiagnosticCheck.on(task.current().node(), task.current().name());
  }

  private static DiagnosticResult timedOut(SelfTest task) {
    return check(task)
        .failed(
            "The check did not finish within " + CHECK_LIMIT.toMinutes() + " minutes.",
            task.current().type() == SelfTest.Type.CLEANUP
                ? "If the temporary volume remains, run: pcctl volume rm " + task.name()
                : REMEDY);
  }

  /** Returns empty while the check is running. */
  private Optional<DiagnosticResult> result(
      PlanningInput input, Operation operation, SelfTest task) {
    DiagnosticCheck check = check(task);
    if (task.current().type() == SelfTest.Type.CLEANUP) {
      return Optional.of(check.passed("The temporary volume is deleted."))
          .filter(_ -> input.ledger().blocks().volume(task.name()).isEmpty());
    }
    NodeSpec node = input.spec().nodes().get(task.current().node());
    if (node == null || new BlockPlacement(input).isLost(node.name())) {
      return Optional.of(
          check.failed("The node does not respond.", "Check its power and network."));
    }
    if (task.current().type() == SelfTest.Type.NETWORK) {
      return Optional.of(new LinkSpeedCheck(context.agents(), input).run(node, check));
    }
    return input
        .status(node.name())
        .flatMap(status -> status.job(operation.job(task.jobName())))
        .flatMap(job ->
            switch (job) {
              case JobStatus.Running _ -> Optional.empty();
              case JobStatus.Failed(String message) ->
                  Optional.of(check.failed(message + ".", REMEDY));
              case JobStatus.Succeeded(EncodedJobResult result) ->
                  Optional.of(evaluate(task, result));
            });
  }

  private static DiagnosticResult evaluate(SelfTest task, EncodedJobResult result) {
    DiagnosticCheck check = check(task);
    if (task.current().type() == SelfTest.Type.MACHINE) {
      return check.passed(JobResults.NOTE.decode(result).orElse(""));
    }
    long micros = TimeUnit.MICROSECONDS.convert(JobResults.SYNC_LATENCY.decode(result));
    String sync = String.format(Locale.ROOT, "A sync takes %.1f ms.", micros / 1e3);
    if (task.current().type() == SelfTest.Type.VOLUME) {
      return check.passed(
          (task.files() == 0
                  ? "Wrote file 1. "
                  : "Verified the earlier files and wrote file " + (task.files() + 1) + ". ")
              + sync);
    }
    return micros <= SLOW_SYNC_MICROS
        ? check.passed(sync)
        : check.warning(
            sync,
            "Every database commit waits for the slowest disk. Use an SSD for the bricks and the system.");
  }

  private void enter(RunningOperation running, SelfTest next) throws InterruptedException {
    if (next.index() == next.checks().size()) {
      long failed =
          next.results().stream()
              .filter(it -> it.outcome() == DiagnosticResult.Outcome.FAILED)
              .count();
      running.commit(state ->
          new StateChangeRequest.Proposal.Accepted(
              state.withFinished(
                  running.operation().withTask(next),
                  failed == 0 ? Operation.State.SUCCEEDED : Operation.State.FAILED,
                  failed + " of " + next.checks().size() + " checks failed",
                  context.clock().instant())));
    } else if (next.current().type() == SelfTest.Type.CLEANUP) {
      running.enter(
          next,
          state ->
              new StateChangeRequest.Proposal.Accepted(
                  withDeletion(state, next, running.operation().requestedBy())));
    } else {
      running.enter(next);
    }
  }

  /** The deletion is approved from the start, because the volume has only the test's files. */
  private ClusterState withDeletion(ClusterState state, SelfTest task, String user) {
    PlanningInput input = context.planningInput(state);
    NodeName via =
        input.statuses().keySet().stream()
            .filter(new BlockPlacement(input)::hasStore)
            .findFirst()
            .orElse(task.current().node());
    var deletion =
        new DataTask.DeleteData(
            Optional.empty(),
            List.of(new DataLocation.Block(task.name())),
            via,
            DataTask.Phase.PREPARING);
    Operations started =
        state.withStarted(deletion, user, context.clock().instant()).ledger().operations();
    return state.with(state.ledger().with(started.with(started.all().getLast().withApproval())));
  }
}
