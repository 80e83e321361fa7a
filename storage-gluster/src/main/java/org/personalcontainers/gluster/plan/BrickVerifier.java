package org.personalcontainers.gluster.plan;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JobResults;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.operation.BackgroundJob.ChecksumBrick;
import org.personalcontainers.core.operation.BrickChecksums;
import org.personalcontainers.core.operation.EncodedJobResult;
import org.personalcontainers.core.operation.JobStatus;
import org.personalcontainers.core.plan.OperationSteps;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Compares the files of bricks while clients write. The first round reads every file. A write
 * during a round makes its bucket differ, so later rounds repeat only those buckets.
 *
 * @param bricks full replicas without pending heals; the first one is the source
 */
record BrickVerifier(OperationSteps steps, VolumeSpec volume, List<BrickLocation> bricks) {
  /** A difference that lasts this long is rarely caused by a client's write. */
  private static final int REPAIR_ROUND = 4;

  private static final String PHASE = "comparing checksums";
  private static final int MAX_EXAMPLES = 3;

  BrickVerifier {
    bricks = List.copyOf(bricks);
  }

  /**
   * Returns true once the bricks match. Until then, it starts jobs and reports progress. It fails
   * the operation if a difference remains. An operation compares the same bricks only once.
   */
  boolean verify() {
    List<Integer> differing = List.of();
    for (int round = 1; bricks.size() > 1; round++) {
      List<ChecksumBrick> jobs = jobs(differing, round);
      Optional<List<BrickChecksums>> results = await(jobs);
      if (results.isEmpty()) {
        return false;
      }
      differing = differing(jobs.getFirst().selectedBuckets(), results.get());
      if (differing.isEmpty()) {
        break;
      }
      if (round == REPAIR_ROUND && !repair()) {
        return false;
      }
      if (round == ChecksumBrick.LAST_ROUND) {
        steps.fail(describeDifference(results.get()));
        return false;
      }
    }
    return true;
  }

  /**
   * A client that does not know the new brick yet can remove a file from the heal index, and a
   * power cut can remove a healed file.
   */
  private boolean repair() {
    BrickLocation source = bricks.getFirst();
    BackgroundJob lookUp = new BackgroundJob.LookUpFiles(volume.name(), source.path());
    BackgroundJob heal = new BackgroundJob.AwaitHeal(volume.name(), true);
    String phase = "healing files that differ";
    return steps.awaitJob(phase, source.node(), jobName("lookup"), lookUp).isPresent()
        && steps.awaitJob(phase, source.node(), jobName("heal"), heal).isPresent();
  }

  private List<ChecksumBrick> jobs(List<Integer> buckets, int round) {
    return bricks.stream().map(brick -> new ChecksumBrick(brick.path(), buckets, round)).toList();
  }

  private Optional<List<BrickChecksums>> await(List<ChecksumBrick> jobs) {
    List<BrickChecksums> results = new ArrayList<>();
    JobStatus.Running slowest = new JobStatus.Running(1, 1);
    for (int index = 0; index < bricks.size(); index++) {
      ChecksumBrick job = jobs.get(index);
      NodeName node = bricks.get(index).node();
      String failure = "cannot " + job.description() + " on " + node + ": ";
      switch (steps.job(node, jobName(index + "-round-" + job.round()), job)) {
        case JobStatus.Running running ->
            slowest = fraction(running) < fraction(slowest) ? running : slowest;
        case JobStatus.Failed(String message) -> {
          steps.fail(failure + message);
          return Optional.empty();
        }
        case JobStatus.Succeeded(EncodedJobResult result) -> {
          Optional<BrickChecksums> decoded =
              DecodeException.ifDecodable(() -> JobResults.CHECKSUMS.decode(result))
                  .filter(it -> it.buckets().size() == job.selectedBuckets().size());
          if (decoded.isEmpty()) {
            steps.fail(failure + "the job returned an invalid result");
            return Optional.empty();
          }
          results.add(decoded.get());
        }
      }
    }
    if (results.size() < bricks.size()) {
      String phase = jobs.getFirst().round() == 1 ? PHASE : PHASE + " of changed files";
      steps.progress(phase, slowest.done(), slowest.total());
      return Optional.empty();
    }
    return Optional.of(results);
  }

  private static double fraction(JobStatus.Running job) {
    return job.total() == 0 ? 0 : (double) job.done() / job.total();
  }

  /** A node can have two of the bricks, and an operation can compare several sets of bricks. */
  private String jobName(String suffix) {
    String set = HexFormat.of().toHexDigits(locations().hashCode());
    return "checksum-" + set + "-" + suffix;
  }

  private String locations() {
    return bricks.stream().map(brick -> brick.node() + ":" + brick.path()).collect(joining(", "));
  }

  private static List<Integer> differing(List<Integer> buckets, List<BrickChecksums> results) {
    return IntStream.range(0, buckets.size())
        .filter(index ->
            results.stream().map(result -> result.buckets().get(index)).distinct().count() > 1)
        .mapToObj(buckets::get)
        .toList();
  }

  private String describeDifference(List<BrickChecksums> results) {
    List<SortedMap<String, Integer>> listings =
        results.stream().flatMap(result -> result.examples().stream()).toList();
    String examples =
        listings.stream()
            .flatMap(files -> files.keySet().stream())
            .distinct()
            .filter(path -> listings.stream().map(files -> files.get(path)).distinct().count() > 1)
            .limit(MAX_EXAMPLES)
            .collect(joining(", "));
    return "the files in %s differ%s; nothing was deleted; check the disks for errors; then stop the apps that use those files, and copy the intact versions from a brick directory to %s"
        .formatted(
            locations(), examples.isEmpty() ? "" : ", for example " + examples, volume.mount());
  }
}
