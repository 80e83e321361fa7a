package org.personalcontainers.lab.shard;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.LabDockerVersion;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.shard.Shard.Entry;
import org.personalcontainers.lab.shard.ShardResults.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./pcctl lab test}. */
@Command(
    name = "test",
    mixinStandardHelpOptions = true,
    description = {
      "Run the real-node tests and the drills in the shards of lab/shards.yml.",
      "Tests that have passed on this commit are skipped, so an interrupted run continues."
    },
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab test                     run all shards",
      "  ./pcctl lab test stacks ingress      run two shards",
      "  ./pcctl lab test SmokeTest reboot    run one class and one drill",
      "  ./pcctl lab test --since main        run the tests that your changes affect",
      "  ./pcctl lab test ls                  show the results of all shards",
      "  ./pcctl lab test ls stacks           show the result of each test in a shard"
    })
public final class LabTestCommand implements Callable<Integer> {
  /** Prints the commit, and a checksum of the uncommitted changes if there are any. */
  private static final String DESCRIBE_COMMIT =
      """
      set -e
      cd "$0"
      git rev-parse --short=8 HEAD
      changes=$(git diff HEAD && git ls-files -oz --exclude-standard | xargs -0r cksum)
      [ -z "$changes" ] || printf %s "$changes" | sha256sum | cut -c 1-4
      """;

  @Parameters(
      paramLabel = "NAME",
      description = "Shards, test classes or drills (default: all shards). ls only shows results.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--failed",
      description = "Run only the tests that failed or never ran, whatever the commit.")
  private boolean onlyFailed;

  @Option(names = "--force", description = "Also run the tests that have passed.")
  private boolean force;

  @Option(
      names = "--since",
      paramLabel = "COMMIT",
      description = "Select only the tests that the changes since this commit or branch affect.")
  private Optional<String> since = Optional.empty();

  @Option(
      names = "--docker",
      paramLabel = "VERSION",
      description = "Docker Engine of the nodes: 26 (default), 28 or 29. Implies --force.")
  private Optional<String> docker = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    boolean list = !names.isEmpty() && names.getFirst().equals("ls");
    List<String> selection = names.subList(list ? 1 : 0, names.size());
    List<Shard> shards = select(Shard.load(), selection);
    if (since.isPresent()) {
      shards =
          AffectedTests.load()
              .select(shards, AffectedTests.changedSince(since.get()), System.out::println);
      if (shards.isEmpty()) {
        System.out.println("The changes affect none of these tests.");
        return 0;
      }
    }
    ShardResults results =
        new ShardResults(LabHome.fromEnvironment().root().resolve("test-results"), commit());
    boolean passed = list || run(shards, results);
    results
        .table(shards, list && (since.isPresent() || !selection.isEmpty()))
        .forEach(System.out::println);
    return passed ? 0 : 1;
  }

  /** A name that is not a shard selects one entry. */
  static List<Shard> select(List<Shard> all, List<String> names) {
    if (names.isEmpty()) {
      return all.stream().filter(Shard::runsByDefault).toList();
    }
    return names.stream().map(name -> find(all, name)).toList();
  }

  private static Shard find(List<Shard> all, String name) {
    return all.stream()
        .filter(shard -> shard.name().equals(name))
        .findFirst()
        .or(() ->
            all.stream()
                .flatMap(shard -> shard.entries().stream())
                .filter(entry -> entry.name().equals(name))
                .findFirst()
                .map(entry -> new Shard(name, List.of(entry))))
        .orElseThrow(() ->
            new LabException.InvalidRequestException(
                "unknown shard, test class or drill \"" + name + "\"; see lab/shards.yml"));
  }

  private boolean run(List<Shard> shards, ShardResults results) throws InterruptedException {
    // A test must not outlive the runner. The next lab that is created removes the test's lab.
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    System.out.println("Logs: " + results.directory());
    boolean passed = true;
    for (Shard shard : shards) {
      System.out.println(shard.name());
      try (ShardRunner runner = new ShardRunner(docker.map(LabDockerVersion::parse))) {
        for (Entry entry : shard.entries()) {
          if (force || docker.isPresent() || !results.hasPassed(entry, onlyFailed)) {
            passed &= run(runner, entry, results);
          }
        }
      }
    }
    System.out.println();
    return passed;
  }

  private static boolean run(ShardRunner runner, Entry entry, ShardResults results)
      throws InterruptedException {
    Path log = results.newLog(entry);
    long startNanos = System.nanoTime();
    boolean passed = runner.run(entry, log);
    long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    // Tests read files from the checkout, so after a change the result belongs to no commit.
    String commit = results.commit() + (commit().equals(results.commit()) ? "" : "+changed");
    Result result = new Result(commit, passed, seconds, log.toString());
    results.save(result);
    System.out.println(ShardResults.row(entry, Optional.of(result)));
    return passed;
  }

  private static String commit() {
    return HostCommand.of("sh", "-c", DESCRIBE_COMMIT, Checkout.file("").toString())
        .output()
        .strip()
        .replace('\n', '+');
  }
}
