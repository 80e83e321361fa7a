package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.monitoring.health.GoldenWording.assertWording;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.ledger.LedgerWriter;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.JobReport;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.operation.OperationTask;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.Plan;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanSubject;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest;
import org.personalcontainers.manager.control.reconciler.StateChangeRequest.Proposal;
import org.personalcontainers.manager.control.state.FakeClusterAccess;
import org.personalcontainers.manager.store.FollowerProgress;
import org.personalcontainers.manager.store.MemberId;

/** Tests operations, {@code volume rm} and {@code node safe} through the real API and planner. */
final class OperationCommandsTest {
  private static final VolumeName DOCKER = new VolumeName("docker");

  @TempDir Path directory;
  private CliFixture fixture;
  private FakeClusterAccess cluster;

  @BeforeEach
  void start() throws IOException {
    fixture = CliFixture.of("nothing-to-do", directory);
    cluster = fixture.apiFixture().cluster();
  }

  @AfterEach
  void stop() throws IOException {
    fixture.close();
  }

  private void change(UnaryOperator<ClusterState> change) {
    cluster.change(state -> new Proposal.Accepted(change.apply(state)));
  }

  private void removeVolumeFromSpec() {
    StorageSpec empty = new StorageSpec(StorageSpec.Driver.GLUSTER, new TreeMap<>());
    change(state -> state.withSpec(state.spec().toBuilder().storage(empty).build()));
  }

  private void startDeletion(String requestedBy) {
    removeVolumeFromSpec();
    change(state -> {
      Ledger ledger = state.ledger();
      OperationTask task = new VolumeTask.DeleteVolume(DOCKER);
      return state.with(
          ledger.with(ledger.operations().withStarted(task, requestedBy, ledger.revision())));
    });
  }

  /** Makes every job end with the given result as soon as it has started. */
  private void finishJobsWith(JobStatus result) {
    cluster.setController(() -> {
      for (NodeStatus status : cluster.lastPass().orElseThrow().input().statuses().values()) {
        List<JobReport> jobs =
            status.jobs().stream().map(job -> new JobReport(job.id(), result, false)).toList();
        cluster.observe(
            status.node(),
            new Observation.Reachable(status.toBuilder().backgroundJobs(jobs).build(), List.of()));
      }
    });
  }

  private Ledger ledger() {
    return cluster.state().orElseThrow().ledger();
  }

  private void expect(String command, ExitCode code, String text) {
    CliResult result = fixture.run(command.split(" "));
    assertEquals(code, result.code(), result.toString());
    assertTrue((result.out() + result.err()).contains(text), result.toString());
  }

  /** The bricks already match the spec, so only the mount units are left. */
  @Test
  void brickChangeFailsIfMountUnitIsNotUpdated() {
    OperationTask task = new VolumeTask.ChangeBricks(DOCKER, List.of());
    cluster.change(StateChangeRequest.writing(new LedgerEntry.OperationStarted(task)));
    finishJobsWith(new JobStatus.Failed("the disk is read-only"));
    expect("operation show 1 --watch", ExitCode.FAILURE, "the disk is read-only");

    finishJobsWith(new JobStatus.Succeeded());
    assertEquals(ExitCode.SUCCESS, fixture.run("operation", "retry", "1", "--yes").code());
    assertEquals(ExitCode.SUCCESS, fixture.run("cluster", "status", "--watch").code());

    assertEquals(
        List.of(Operation.State.FAILED, Operation.State.SUCCEEDED),
        ledger().operations().all().stream().map(Operation::state).toList());
  }

  @Test
  void refusesBadDeletionsWithoutStartingAnOperation() {
    expect("volume rm docker --yes", ExitCode.FAILURE, "it is in cluster.yml");
    expect("volume rm media --yes", ExitCode.INVALID_INPUT, "not found");
    removeVolumeFromSpec();
    expect("cluster plan", ExitCode.SUCCESS, "pcctl volume rm docker");
    expect("volume rm docker --dry-run", ExitCode.SUCCESS, "pi3:/gluster/volumes/docker/brick.1");
    expect("volume rm docker", ExitCode.INVALID_INPUT, "--yes");
    cluster.observe(new NodeName("pi3"), new Observation.Unreachable("off", Duration.ofMinutes(1)));
    expect("volume rm docker --yes", ExitCode.FAILURE, "pi3 does not report its mounts");
    assertEquals(Operations.NONE, ledger().operations());
  }

  @Test
  void refusesToDeleteVolumeThatServiceUses() {
    String compose = "services: {web: {image: nginx, volumes: [/opt/docker/blog:/data]}}";
    CliResult deployed =
        fixture.piped(compose, "stack", "deploy", "-", "--name", "blog", "--yes", "--no-wait");
    assertEquals(ExitCode.SUCCESS, deployed.code(), deployed.toString());
    removeVolumeFromSpec();
    expect("volume rm docker --yes", ExitCode.FAILURE, "these services use it: blog_web");
  }

  @Test
  void deletesVolumeAfterOnePrompt() {
    removeVolumeFromSpec();
    finishJobsWith(new JobStatus.Succeeded());
    CliResult result = fixture.atTerminal("y\n", "volume", "rm", "docker");
    assertEquals(ExitCode.SUCCESS, result.code(), result.toString());
    assertEquals(Map.of(), ledger().volumes());
    expect("operation ls", ExitCode.SUCCESS, "delete volume docker  Succeeded");
  }

  @Test
  void failedJobFailsOperationAndKeepsVolume() {
    removeVolumeFromSpec();
    finishJobsWith(new JobStatus.Failed("target is busy"));
    expect("volume rm docker --yes", ExitCode.FAILURE, "on pi1: target is busy");
    assertTrue(cluster.lastPass().orElseThrow().input().volume(DOCKER).isPresent());
    expect("operation retry 1 --yes", ExitCode.FAILURE, "run that command again");
  }

  @Test
  void showsWaitingOperationUntilItIsCanceled() {
    startDeletion("alice");
    expect("operation show 1 --watch", ExitCode.APPROVAL_REQUIRED, "pi1:/gluster/volumes/docker");
    expect("cluster status", ExitCode.FAILURE, "delete volume docker  waiting for an approval");
    expect("operation cancel 1 --dry-run", ExitCode.SUCCESS, "Would cancel");
    expect("operation show 1", ExitCode.SUCCESS, "Running");
    expect("operation cancel 1 --yes", ExitCode.SUCCESS, "Canceled operation 1");
    expect("operation cancel 1 --yes", ExitCode.FAILURE, "has already finished");
    expect("operation show 2", ExitCode.INVALID_INPUT, "no operation 2");
    expect("operation show x", ExitCode.INVALID_INPUT, "invalid operation ID");
  }

  @Test
  void plannerStartsCanceledOperationAgainOnlyAfterRetry() {
    startDeletion(Operation.SPEC);
    expect("operation cancel 1 --yes", ExitCode.SUCCESS, "Canceled");
    assertTrue(planStart().waiting().toString().contains("pcctl operation retry 1"));
    expect("operation retry 1 --yes", ExitCode.SUCCESS, "Retrying");
    assertEquals(1, planStart().steps().size());
  }

  @Test
  void specChangeShowsEarlierOperationButDoesNotWaitForIt() {
    VolumeName media = new VolumeName("media");
    BrickLocation brick =
        new BrickLocation(new NodeName("pi1"), new HostPath("/data"), 1, new BrickId("a"));
    Ledger ledger =
        ((LedgerWriter.Outcome.Written)
                LedgerWriter.write(ledger(), new LedgerEntry.DirectoryPending(media, brick)))
            .ledger();
    Operations started =
        Operations.NONE.withStarted(new VolumeTask.DeleteVolume(media), "alice", ledger.revision());
    change(state -> state.with(ledger.with(started.with(started.all().getFirst().withApproval()))));
    expect(
        "node label pi1 disk=ssd --yes",
        ExitCode.SUCCESS,
        "operation 1 (delete volume media): unmounting the volume (0%)");
    assertTrue(ledger().operations().isRunning(OperationId.of(1)));
  }

  private Plan planStart() {
    PlanningInput input = cluster.lastPass().orElseThrow().input();
    PlanBuilder builder = new PlanBuilder(input);
    OperationSteps.start(
        input, builder, PlanSubject.Kind.VOLUME.named(DOCKER), new VolumeTask.DeleteVolume(DOCKER));
    return builder.build();
  }

  @Test
  void nodeIsSafeOnlyWithRaftQuorumAndWithoutOperations() {
    setLastResponse("pi2", Duration.ZERO);
    setLastResponse("pi3", Duration.ZERO);
    expect("node safe pi2", ExitCode.SUCCESS, "It is safe to power off pi2.");
    expect("node safe pi9", ExitCode.INVALID_INPUT, "not found");
    setLastResponse("pi3", Duration.ofMinutes(1));
    expect("node safe pi2", ExitCode.FAILURE, "without pi2, only 1 of 3 Raft voters are reachable");
    expect("node safe pi3", ExitCode.SUCCESS, "It is safe");
    startDeletion("alice");
    expect("node safe pi3", ExitCode.FAILURE, "operation 1 (delete volume docker) is running");
  }

  @Test
  void nodeSafeListsPinnedServices() {
    String compose =
        "services: {db: {image: postgres, deploy: {placement: {constraints: [node.hostname == pi2]}}}}";
    fixture.piped(compose, "stack", "deploy", "-", "--name", "blog", "--yes", "--no-wait");
    assertTrue(fixture.run("node", "safe", "pi2").out().contains("- blog_db"));
    assertFalse(fixture.run("node", "safe", "pi3").out().contains("blog_db"));
  }

  private void setLastResponse(String node, Duration age) {
    cluster.connect(MemberId.parse(node + ".0123456789abcdef"), new FollowerProgress(0, age));
  }

  @Test
  void retriesReplicationThatFailedAfterConversion() {
    cluster.stopExecutingSteps();
    finishOperation(
        new VolumeTask.ReplicateVolume(DOCKER, new NodeName("pi1"), new TreeMap<>()),
        Operation.State.FAILED,
        false);
    expect("operation retry 1 --yes", ExitCode.SUCCESS, "Retrying");
    assertTrue(ledger().operations().all().getFirst().retried());
  }

  @Test
  void warnsAboutPartlyDeletedFilesOnlyAfterApprovedDeletion() {
    removeVolumeFromSpec();
    finishOperation(new VolumeTask.DeleteVolume(DOCKER), Operation.State.CANCELED, false);
    assertWording("kept: " + fixture.run("cluster", "plan").out());
    finishOperation(new VolumeTask.DeleteVolume(DOCKER), Operation.State.CANCELED, true);
    assertWording("partly deleted: " + fixture.run("cluster", "plan").out());
    finishOperation(new VolumeTask.DeleteVolume(DOCKER), Operation.State.CANCELED, false);
    assertWording("partly deleted: " + fixture.run("cluster", "plan").out());
  }

  private void finishOperation(OperationTask task, Operation.State result, boolean approved) {
    change(state -> {
      Ledger ledger = state.ledger();
      Operations started = ledger.operations().withStarted(task, "alice", ledger.revision());
      Operation operation =
          started.all().getLast().finished(result, Optional.empty(), ledger.revision());
      return state.with(ledger.with(started.with(approved ? operation.withApproval() : operation)));
    });
  }
}
