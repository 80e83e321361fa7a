package org.personalcontainers.manager.control.preview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.MaintenanceTask.MaintainNodes;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.DeferredChange;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck;
import org.personalcontainers.core.plan.NodeOutageSafetyCheck.Result;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.manager.control.planner.Planner;

class NodeLossSafetyTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final NodeName PI2 = new NodeName("pi2");
  private static final NodeName PI3 = new NodeName("pi3");
  private static final VolumeName DOCKER = new VolumeName("docker");

  private final PlanningInput converged = converged(3);

  @Test
  void allowsLosingOneOfThreeNodes() {
    assertInstanceOf(Result.Safe.class, NodeOutageSafetyCheck.checkNodeLoss(converged, PI2));
  }

  @Test
  void allowsLosingWorkerWithoutBricks() {
    assertInstanceOf(
        Result.Safe.class, NodeOutageSafetyCheck.checkNodeLoss(converged(4), new NodeName("pi4")));
  }

  @Test
  void rejectsLosingOnlyManager() {
    assertUnsafe(converged(1), PI1, "without pi1, only 0 of 1 managers are ready");
  }

  @Test
  void rejectsLossWhileAnotherManagerIsUnreachable() {
    TreeMap<NodeName, Observation> observations = new TreeMap<>(converged.observations());
    observations.put(PI3, new Observation.Unreachable("off", Duration.ofMinutes(5)));
    assertUnsafe(with(converged, observations), PI2, "without pi2, only 1 of 3 managers are ready");
  }

  @Test
  void rejectsLossWhileHealsArePending() {
    PlanningInput healing = withStatuses(converged, status -> withHeals(status, Fact.known(7)));
    assertUnsafe(healing, PI2, "7 files of volume docker are pending heal");
  }

  @Test
  void rejectsLossWhileHealStatusIsUnknown() {
    PlanningInput healsUnknown =
        withStatuses(converged, status -> withHeals(status, Fact.unknown("timed out")));
    assertUnsafe(healsUnknown, PI2, "the heal status of volume docker is unknown: timed out");
  }

  @Test
  void rejectsLossIfOtherPeersAreIsolated() {
    PlanningInput isolated =
        withStatuses(
            converged,
            status ->
                status
                    .withPool(Fact.known(new GlusterPool(self(status), new TreeMap<>())))
                    .withVolumes(Fact.known(new TreeMap<>())));
    assertUnsafe(isolated, PI2, "no other node can report the volume status");
  }

  @Test
  void disruptiveJobWaitsForSafetyCheck() {
    PlanningInput healing = withStatuses(converged, status -> withHeals(status, Fact.known(7)));

    assertEquals(1, planJob(converged, new BackgroundJob.RestartGlusterd()).steps().size());
    assertEquals(1, planJob(healing, new BackgroundJob.AwaitHeal(DOCKER, false)).steps().size());
    Plan plan = planJob(healing, new BackgroundJob.RestartGlusterd());
    assertEquals(List.of(), plan.steps());
    assertInstanceOf(DeferredChange.Reason.Unsafe.class, plan.waiting().getFirst().reason());
  }

  @Test
  void runningDisruptiveJobBlocksOtherDisruptions() {
    JobReport job =
        new JobReport(new JobId(OperationId.of(7), "restart"), new JobStatus.Running(0, 0), true);
    PlanningInput restarting =
        withStatuses(
            converged,
            status ->
                status.node().equals(PI3)
                    ? status.toBuilder().backgroundJobs(List.of(job)).build()
                    : status);
    PlanBuilder builder = new PlanBuilder(restarting);

    builder.add(
        PlanSubject.Kind.NODE.named(PI2),
        new HostStep.StartJob(PI2, job.id(), new BackgroundJob.RestartGlusterd()));

    assertEquals(List.of(), builder.build().steps());
    assertInstanceOf(Result.Unsafe.class, NodeOutageSafetyCheck.checkNodeLoss(restarting, PI2));
  }

  /** Plans a job on pi2 for an operation that uses all nodes. */
  private static Plan planJob(PlanningInput base, BackgroundJob job) {
    Operations operations =
        Operations.NONE.withStarted(new VolumeTask.HealFiles(DOCKER, false), "anna", 1);
    PlanningInput input =
        new PlanningInput(base.spec(), base.observations(), base.ledger().with(operations));
    PlanBuilder builder = new PlanBuilder(input);
    new OperationSteps(operations.all().getFirst(), input, builder).job(PI2, "job", job);
    return builder.build();
  }

  /** The volume is still in the ledger. */
  @Test
  void ignoresManuallyDeletedVolume() {
    assertInstanceOf(
        Result.Safe.class, NodeOutageSafetyCheck.checkNodeLoss(withDeletedVolume(converged), PI2));
  }

  @Test
  void rejectsLossIfUnreachablePeerMightStillHaveVolume() {
    TreeMap<NodeName, Observation> observations = new TreeMap<>(converged.observations());
    observations.put(PI3, new Observation.Unreachable("off", Duration.ofMinutes(5)));
    PlanningInput deleted = withDeletedVolume(with(converged, observations));
    assertUnsafe(deleted, PI2, "no other node can report the volume status");
  }

  /** Adds a volume that is in the ledger, but neither in the spec nor in any Gluster daemon. */
  private static PlanningInput withDeletedVolume(PlanningInput input) {
    Ledger ledger = input.ledger();
    TreeMap<VolumeName, VolumeRecord> volumes = new TreeMap<>(ledger.volumes());
    volumes.put(new VolumeName("films"), ledger.volumes().values().iterator().next());
    Ledger withVolume =
        new Ledger(
            ledger.cluster(),
            ledger.revision(),
            ledger.swarm(),
            ledger.peers(),
            ledger.ranges(),
            volumes,
            ledger.approvals());
    return new PlanningInput(input.spec(), input.observations(), withVolume);
  }

  private static PeerId self(NodeStatus status) {
    return status.pool().ifKnown().orElseThrow().self();
  }

  private static void assertUnsafe(PlanningInput input, NodeName node, String reason) {
    Result result = NodeOutageSafetyCheck.checkNodeLoss(input, node);
    assertInstanceOf(Result.Unsafe.class, result);
    assertTrue(result.toString().contains(reason), result.toString());
  }

  private static PlanningInput converged(int nodes) {
    PlanPreview preview = ValidatingPlanner.previewAndValidate(FreshNodes.input(nodes));
    assertEquals(0, preview.remaining().waiting().size());
    return preview.outcome();
  }

  private static PlanningInput with(PlanningInput input, Map<NodeName, Observation> observations) {
    return new PlanningInput(input.spec(), new TreeMap<>(observations), input.ledger());
  }

  private static PlanningInput withStatuses(PlanningInput input, UnaryOperator<NodeStatus> change) {
    TreeMap<NodeName, Observation> observations = new TreeMap<>();
    input
        .statuses()
        .forEach((node, status) ->
            observations.put(node, new Observation.Reachable(change.apply(status), List.of())));
    return with(input, observations);
  }

  private static NodeStatus withHeals(NodeStatus status, Fact<Integer> heals) {
    return status.withVolumes(
        Fact.known(HealFixtures.withPendingHeals(heals, status.volumes().ifKnown().orElseThrow())));
  }

  @Test
  void rebootsOnceAndOnlyWithoutPendingHeals() {
    assertEquals(1, plannedReboots("before", Fact.known(0)));
    assertEquals(0, plannedReboots("after", Fact.known(0)));
    assertEquals(0, plannedReboots("before", Fact.known(1)));
    assertEquals(0, plannedReboots("before", Fact.unknown("still counting")));
  }

  private int plannedReboots(String bootId, Fact<Integer> heals) {
    String json =
        "{\"memory\": 1024, \"disks\": {}, \"readOnly\": [], \"addresses\": {}, \"bootId\": \"%s\"}"
            .formatted(bootId);
    MachineStatus machine =
        JsonCodec.of(MachineStatus.class).read(json.getBytes(StandardCharsets.UTF_8));
    PlanningInput base =
        withStatuses(
            converged,
            status ->
                withHeals(status, heals).toBuilder()
                    .machine(Fact.known(machine))
                    .cluster(
                        status
                            .cluster()
                            .map(swarm ->
                                swarm.withNode(
                                    converged
                                        .member(PI2)
                                        .orElseThrow()
                                        .withAvailability(Availability.DRAIN))))
                    .build());
    var task =
        new MaintainNodes(
            MaintainNodes.Work.REBOOT,
            Optional.empty(),
            1,
            List.of(),
            List.of(PI2),
            new MaintainNodes.Position(0, MaintainNodes.Phase.REBOOT, Optional.of("before")));
    PlanningInput input =
        new PlanningInput(
            base.spec(),
            base.observations(),
            base.ledger().with(Operations.NONE.withStarted(task, "anna", 1)));
    return new Planner()
        .plan(input).steps().stream().filter(HostStep.StartJob.class::isInstance).toList().size();
  }
}
