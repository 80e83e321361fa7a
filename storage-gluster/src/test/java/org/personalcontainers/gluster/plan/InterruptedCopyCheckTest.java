package org.personalcontainers.gluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.JobId;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;

final class InterruptedCopyCheckTest {
  private static final VolumeName VOLUME = new VolumeName("docker");
  private static final BrickLocation SOURCE = brick(1);
  private static final BrickLocation ADDED = brick(2);
  private static final List<BackgroundJob> LOOKUP =
      List.of(new BackgroundJob.LookUpFiles(VOLUME, SOURCE.path()));
  private static final ClusterSpec SPEC =
      ((ClusterSpecResult.Valid)
              ClusterYaml.parse(
                  "cluster.yml",
                  """
                  cluster: home
                  nodes: {pi1: {address: 192.168.1.11}, pi2: {address: 192.168.1.12}}
                  """))
          .spec();

  private final Operations operations =
      Operations.NONE.withStarted(
          new VolumeTask.ChangeBricks(VOLUME, List.of(SOURCE, ADDED)), "test", 1);
  private final Operation operation = operations.all().getFirst();
  private final SortedMap<NodeName, NodeStatus> nodes = new TreeMap<>();

  InterruptedCopyCheckTest() {
    for (BrickLocation brick : List.of(SOURCE, ADDED)) {
      nodes.put(brick.node(), NodeStatus.builder(brick.node()).build());
      boot(brick.node(), "first");
    }
  }

  @Test
  void looksUpFilesOnceWithoutKnowingOfEarlierReboots() {
    assertEquals(LOOKUP, runJobs());
    assertEquals(List.of(), runJobs());
  }

  @Test
  void waitsForUnknownBootId() {
    runJobs();
    nodes.put(ADDED.node(), NodeStatus.builder(ADDED.node()).build());
    PlanningInput input = input();
    PlanBuilder builder = new PlanBuilder(input);

    assertFalse(isDone(input, builder));
    assertEquals(List.of(), builder.build().steps());
  }

  @Test
  void looksUpFilesOfSourceOnceAfterEachReboot() {
    runJobs();

    boot(ADDED.node(), "second");
    assertEquals(LOOKUP, runJobs());
    assertEquals(List.of(), runJobs());

    boot(SOURCE.node(), "second");
    assertEquals(LOOKUP, runJobs());
  }

  private PlanningInput input() {
    SortedMap<NodeName, Observation> observations = new TreeMap<>();
    nodes.forEach(
        (node, status) -> observations.put(node, new Observation.Reachable(status, List.of())));
    return new PlanningInput(
        SPEC, observations, Ledger.empty(new ClusterId("home")).with(operations));
  }

  private boolean isDone(PlanningInput input, PlanBuilder builder) {
    OperationSteps steps = new OperationSteps(operation, input, builder);
    return new InterruptedCopyCheck(steps, VOLUME, SOURCE, List.of(ADDED)).isDone();
  }

  /** Runs one pass, lets its jobs succeed, and returns them. */
  private List<BackgroundJob> runJobs() {
    PlanningInput input = input();
    PlanBuilder builder = new PlanBuilder(input);
    boolean done = isDone(input, builder);
    List<BackgroundJob> jobs = new ArrayList<>();
    for (var step : builder.build().steps()) {
      HostStep.StartJob start = (HostStep.StartJob) step;
      assertEquals(SOURCE.node(), start.node());
      finish(start.node(), start.id());
      jobs.add(start.job());
    }
    assertEquals(jobs.isEmpty(), done);
    return jobs;
  }

  private void finish(NodeName node, JobId job) {
    nodes.put(node, status(node).withJob(job, Optional.of(new JobStatus.Succeeded())));
  }

  private void boot(NodeName node, String bootId) {
    MachineStatus machine =
        new MachineStatus(
            1024,
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            Fact.unknown("not observed"),
            new TreeMap<>(),
            new TreeSet<>(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(bootId));
    nodes.put(node, status(node).toBuilder().machine(Fact.known(machine)).build());
  }

  private NodeStatus status(NodeName node) {
    return Objects.requireNonNull(nodes.get(node));
  }

  private static BrickLocation brick(int number) {
    return new BrickLocation(
        new NodeName("pi" + number),
        new HostPath("/bricks"),
        number,
        new BrickId("brick" + number));
  }
}
