package org.personalcontainers.gluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.ledger.ClusterId;
import org.personalcontainers.core.ledger.Ledger;
import org.personalcontainers.core.ledger.LedgerEntry;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackgroundJob.ChecksumBrick;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.VolumeTask;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.plan.PlanBuilder;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.step.HostStep;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.step.WriteLedger;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.gluster.brick.BrickChecksumCalculator;

/** Runs the verifier and its jobs on two directories of one node. */
final class BrickVerifierTest {
  private static final NodeName NODE = new NodeName("pi1");
  private static final ClusterSpec SPEC =
      ((ClusterSpecResult.Valid)
              ClusterYaml.parse(
                  "cluster.yml", "cluster: home\nnodes: {pi1: {address: 192.168.1.11}}\n"))
          .spec();

  private final List<BrickLocation> bricks = new ArrayList<>();
  private final List<ChecksumBrick> jobs = new ArrayList<>();

  BrickVerifierTest(@TempDir Path root) throws IOException {
    for (int number = 1; number <= 2; number++) {
      bricks.add(
          new BrickLocation(
              NODE, new HostPath(root.toString()), number, new BrickId("brick" + number)));
      Files.createDirectory(file(number - 1, ""));
      Files.writeString(file(number - 1, "same"), "content");
    }
  }

  @Test
  void acceptsEqualBricksAfterOneRound() throws IOException {
    assertEquals(Optional.empty(), verify(Instant.now()));
    assertEquals(2, jobs.size());
  }

  @Test
  void repeatsOnlyTheBucketOfFileThatIsBeingWritten() throws IOException {
    Instant now =
        Files.getLastModifiedTime(Files.writeString(file(0, "new"), "content")).toInstant();

    assertEquals(Optional.empty(), verify(now));
    assertEquals(
        List.of(256, 256, 1, 1), jobs.stream().map(job -> job.selectedBuckets().size()).toList());
  }

  @Test
  void healsFileThatStaysMissing() throws IOException {
    Files.delete(file(1, "same"));

    assertEquals(Optional.empty(), verify(Instant.now().plusSeconds(3600)));
    assertTrue(Files.exists(file(1, "same")));
  }

  @Test
  void failsOperationAndNamesFileThatStaysDifferent() throws IOException {
    Files.writeString(file(0, "damaged"), "content");
    Files.writeString(file(1, "damaged"), "");

    String failure = verify(Instant.now().plusSeconds(3600)).orElseThrow();

    assertTrue(failure.contains("differ, for example damaged;"), failure);
  }

  private Path file(int brick, String name) {
    return Path.of(bricks.get(brick).path().value(), name);
  }

  /** Returns the message of the failed operation, or empty if the bricks match. */
  private Optional<String> verify(Instant now) throws IOException {
    Operations operations =
        Operations.NONE.withStarted(
            new VolumeTask.ChangeBricks(new VolumeName("docker"), bricks), "test", 1);
    Ledger ledger = Ledger.empty(new ClusterId("home")).with(operations);
    NodeStatus status = NodeStatus.builder(NODE).build();
    for (int pass = 0; pass < 2 * ChecksumBrick.LAST_ROUND; pass++) {
      PlanningInput input =
          new PlanningInput(
              SPEC,
              new TreeMap<>(Map.of(NODE, new Observation.Reachable(status, List.of()))),
              ledger);
      PlanBuilder builder = new PlanBuilder(input);
      if (new BrickVerifier(
              new OperationSteps(operations.all().getFirst(), input, builder),
              SPEC.storage().volumes().firstEntry().getValue(),
              bricks)
          .verify()) {
        return Optional.empty();
      }
      for (Step step : builder.build().steps()) {
        if (step instanceof WriteLedger(LedgerEntry.OperationFinished finished)) {
          return finished.message();
        }
        HostStep.StartJob start = (HostStep.StartJob) step;
        EncodedJobResult result = run(start.job(), now);
        status = status.withJob(start.id(), Optional.of(new JobStatus.Succeeded(result)));
      }
    }
    throw new AssertionError("the verification did not end");
  }

  /** A heal restores a missing file, but cannot detect damaged content. */
  private EncodedJobResult run(BackgroundJob job, Instant now) throws IOException {
    if (job instanceof ChecksumBrick checksum) {
      jobs.add(checksum);
      return JobResults.CHECKSUMS.encode(
          new BrickChecksumCalculator(
                  checksum, Path.of(checksum.brick().value()), InstantSource.fixed(now))
              .calculate((_, _) -> {}));
    }
    Files.writeString(file(1, "same"), "content");
    return EncodedJobResult.NONE;
  }
}
