package org.personalcontainers.lab.shard;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.shard.Shard.Entry;

/**
 * The recorded results, as seen from one commit. Each run of a test writes its own log and result
 * file, so concurrent runners need no lock. An interrupted run leaves only a log.
 */
record ShardResults(Path directory, String commit) {
  private static final ObjectMapper JSON = new ObjectMapper();

  record Result(String commit, boolean passed, long seconds, String log) {}

  /** Returns the path for the log of a new run. The names sort by time. */
  Path newLog(Entry entry) {
    Path runs = directory.resolve(entry.name());
    HostFiles.createDirectory(runs);
    Instant now = Instant.now();
    return runs.resolve(
        "%d.%09d-%d.log"
            .formatted(now.getEpochSecond(), now.getNano(), ProcessHandle.current().pid()));
  }

  void save(Result result) {
    HostFiles.write(Path.of(result.log() + ".json"), JSON.valueToTree(result).toString());
  }

  /** Returns the newest result on this commit, or else the newest on any commit. */
  Optional<Result> latest(Entry entry) {
    List<Result> results =
        HostFiles.list(directory.resolve(entry.name())).reversed().stream()
            .filter(file -> file.toString().endsWith(".json"))
            .map(ShardResults::read)
            .toList();
    return results.stream()
        .filter(result -> result.commit().equals(commit))
        .findFirst()
        .or(() -> results.stream().findFirst());
  }

  boolean hasPassed(Entry entry, boolean onAnyCommit) {
    return latest(entry)
        .filter(result -> result.passed() && (onAnyCommit || result.commit().equals(commit)))
        .isPresent();
  }

  private static Result read(Path file) {
    try {
      return JSON.readValue(HostFiles.read(file).orElse(""), Result.class);
    } catch (JsonProcessingException e) {
      throw new LabException("cannot read the test result " + file + "; delete it", e);
    }
  }

  /** Returns a row for each shard, and below it one for each failed test or for every test. */
  List<String> table(List<Shard> shards, boolean everyTest) {
    List<String> rows = new ArrayList<>(List.of(row("SHARD", "RESULT", "TIME", "COMMITS")));
    for (Shard shard : shards) {
      rows.add(summary(shard));
      for (Entry entry : shard.entries()) {
        Optional<Result> result = latest(entry);
        if (everyTest || result.filter(found -> !found.passed()).isPresent()) {
          rows.add(row(entry, result));
        }
      }
    }
    boolean otherCommits =
        shards.stream()
            .flatMap(shard -> results(shard).stream())
            .anyMatch(result -> !result.commit().equals(commit));
    rows.add(
        "The checkout is at %s.%s"
            .formatted(commit, otherCommits ? " Some results are from other commits." : ""));
    return rows;
  }

  private List<Result> results(Shard shard) {
    return shard.entries().stream().flatMap(entry -> latest(entry).stream()).toList();
  }

  private String summary(Shard shard) {
    List<Result> results = results(shard);
    long passed = results.stream().filter(Result::passed).count();
    long failed = results.size() - passed;
    return row(
        shard.name(),
        "%d/%d passed%s"
            .formatted(passed, shard.entries().size(), failed > 0 ? ", " + failed + " failed" : ""),
        time(results.stream().mapToLong(Result::seconds).sum()),
        String.join(" ", results.stream().map(Result::commit).distinct().toList()));
  }

  static String row(Entry entry, Optional<Result> latest) {
    String name = "  " + entry.name();
    if (latest.isEmpty()) {
      return row(name, "not run", "", "");
    }
    Result result = latest.get();
    return result.passed()
        ? row(name, "passed", time(result.seconds()), result.commit())
        : row(name, "FAILED", time(result.seconds()), result.commit() + "  " + result.log());
  }

  private static String row(String name, String result, String time, String commits) {
    return "%-34s %-22s %6s  %s".formatted(name, result, time, commits).stripTrailing();
  }

  private static String time(long seconds) {
    return "%d:%02d".formatted(seconds / 60, seconds % 60);
  }
}
