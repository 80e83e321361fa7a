package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.LabName;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the local disk, Gluster volumes with several sets of options, and a block volume. */
@Command(
    name = "storage",
    mixinStandardHelpOptions = true,
    description = {
      "Measure small files, synced writes and a large file on the local disk, on a replicated",
      "volume with Gluster's defaults, and on one with the cluster's options, with and without TLS.",
      "Compare a block volume with them, also with SQLite and pgbench, and measure its heal, for",
      "which the third node loses power."
    },
    footer = {
      "",
      "Examples:",
      "  ./pcctl lab bench storage",
      "  ./pcctl lab bench storage --try client.event-threads=4,server.event-threads=4"
    })
public final class StorageBench implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String ARCHIVE = "/root/bench.tar";
  private static final String BRICKS = "/gluster/bench";
  private static final String LOCAL = "Local disk";
  private static final String SHARED = "Our options";
  private static final String BLOCK = "Block volume";
  private static final int FILES_PER_DIRECTORY = 20;

  /** Each script runs in the order of this list, in the same directory. */
  private static final List<Workload> WORKLOADS =
      List.of(
          new Workload("untar", "tar -xf " + ARCHIVE + "; sync -f ."),
          new Workload("stat", "find . -type f -exec stat {} + > /dev/null"),
          new Workload("read", "find . -type f -exec cat {} + > /dev/null"),
          new Workload("200 syncs", "dd if=/dev/zero of=log bs=4k count=200 oflag=dsync"),
          new Workload("128 MiB", "dd if=/dev/zero of=large bs=1M count=128 conv=fsync"),
          new Workload("reread", "tar -tf " + ARCHIVE + " | grep -v '/$' | xargs cat > /dev/null"),
          new Workload("delete", "rm -r ./*"));

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Number of rounds (default: ${DEFAULT-VALUE}).")
  private int rounds = 3;

  @Option(
      names = "--files",
      paramLabel = "N",
      description = "Number of small files (default: ${DEFAULT-VALUE}).")
  private int files = 2000;

  @Option(
      names = "--try",
      paramLabel = "OPTION=VALUE,...",
      description = "Also measure Gluster's defaults with these volume options; can be repeated.")
  private List<String> experiments = new ArrayList<>();

  @Option(
      names = "--lab",
      paramLabel = "NAME",
      description = "Use this running lab instead of a temporary cluster.")
  private Optional<LabName> existingLab = Optional.empty();

  private record Workload(String name, String script) {}

  @Override
  public Integer call() {
    if (rounds < 1 || files < FILES_PER_DIRECTORY) {
      throw new LabException.InvalidRequestException(
          "--rounds must be at least 1, and --files at least " + FILES_PER_DIRECTORY);
    }
    BenchCluster.measure(existingLab, StorageBench::log, this::measure);
    return 0;
  }

  private void measure(RealLab lab) {
    List<RealNode> nodes = lab.nodes().subList(0, 3);
    BlockVolumeBench blocks = new BlockVolumeBench(lab, nodes.getFirst());
    compare(nodes, blocks);
    log(blocks.measureHeal(nodes.getLast()));
    blocks.removeStack();
  }

  private void compare(List<RealNode> nodes, BlockVolumeBench blocks) {
    RealNode client = nodes.getFirst();
    createArchive(client);
    nodes.forEach(node -> node.output("mkdir", "-p", BRICKS + "/local"));
    Map<String, String> directories = new LinkedHashMap<>();
    directories.put(LOCAL, BRICKS + "/local");
    directories.put(BLOCK, blocks.createVolume());
    try {
      variants(client)
          .forEach((title, options) ->
              directories.put(title, createVolume(nodes, "bench" + directories.size(), options)));
      print(run(client, directories));
      directories.keySet().retainAll(List.of(LOCAL, BLOCK, SHARED));
      log(blocks.measureDatabases(directories, rounds));
    } finally {
      client.runWithin(
          TIMEOUT,
          "sh",
          "-c",
          """
          for volume in $(gluster volume list | grep -x 'bench[0-9]*'); do
            umount /mnt/$volume; rmdir /mnt/$volume
            gluster --mode=script volume stop $volume; gluster --mode=script volume delete $volume
          done
          """);
      nodes.forEach(node -> node.run("rm", "-rf", BRICKS, ARCHIVE));
    }
  }

  /** Returns the options of each volume, as names and values that are separated by spaces. */
  private Map<String, List<String>> variants(RealNode node) {
    List<String> ours =
        node.shell("gluster volume info docker | sed '1,/^Options Reconfigured/d; s/: / /'")
            .lines()
            .filter(option -> !option.isBlank() && !option.matches("(transport|nfs)\\..*"))
            .toList();
    Map<String, List<String>> variants = new LinkedHashMap<>();
    variants.put("Gluster's defaults", List.of());
    variants.put(SHARED, ours);
    variants.put(
        "Our options without TLS",
        ours.stream().filter(option -> !option.contains(".ssl")).toList());
    experiments.forEach(
        options -> variants.put(options, List.of(options.replace('=', ' ').split(","))));
    return variants;
  }

  private void createArchive(RealNode node) {
    node.outputWithin(
        TIMEOUT,
        "sh",
        "-ec",
        """
        cd "$(mktemp -d)"
        for directory in $(seq %d); do
          mkdir $directory
          head -c %d /dev/urandom | split -b 4096 - $directory/
        done
        tar -cf %s *
        rm -r "$PWD"
        """
            .formatted(files / FILES_PER_DIRECTORY, FILES_PER_DIRECTORY * 4096, ARCHIVE));
  }

  /** Returns the mount point. */
  private static String createVolume(List<RealNode> nodes, String name, List<String> options) {
    RealNode client = nodes.getFirst();
    String bricks =
        nodes.stream()
            .map(node -> node.name() + ":" + BRICKS + "/" + name)
            .collect(Collectors.joining(" "));
    gluster(client, "create " + name + " replica 3 " + bricks);
    if (!options.isEmpty()) {
      gluster(client, "set " + name + " " + String.join(" ", options));
    }
    gluster(client, "start " + name);
    client.shell(
        "mkdir -p /mnt/%1$s && mount -t glusterfs %2$s:/%1$s /mnt/%1$s"
            .formatted(name, client.name()));
    return "/mnt/" + name;
  }

  /** The agents poll Gluster, so a command can find the pool locked. */
  private static void gluster(RealNode node, String arguments) {
    node.outputWithin(
        TIMEOUT,
        "sh",
        "-fc",
        "for _ in 1 2 3 4 5; do gluster --mode=script volume $1 && exit; sleep 1; done; exit 1",
        "sh",
        arguments);
  }

  /** Each round visits every directory, so that a slow period affects all of them. */
  private Map<String, List<List<Double>>> run(RealNode node, Map<String, String> directories) {
    Map<String, List<List<Double>>> results = new LinkedHashMap<>();
    for (int round = 1; round <= rounds; round++) {
      log("Round " + round + " of " + rounds);
      directories.forEach((title, directory) ->
          results
              .computeIfAbsent(title, _ -> new ArrayList<>())
              .add(WORKLOADS.stream().map(each -> seconds(node, directory, each)).toList()));
    }
    return results;
  }

  private static double seconds(RealNode node, String directory, Workload workload) {
    String script =
        "mkdir -p $1/run; cd $1/run; start=$(date +%s%N); "
            + workload.script()
            + "; echo $(($(date +%s%N) - start))";
    return Long.parseLong(node.outputWithin(TIMEOUT, "sh", "-ec", script, "sh", directory).strip())
        / 1e9;
  }

  private void print(Map<String, List<List<Double>>> results) {
    log("Median seconds, with " + files + " files of 4 KiB:");
    log(
        WORKLOADS.stream()
            .map(each -> "%10s".formatted(each.name()))
            .collect(Collectors.joining()));
    results.forEach((title, runs) -> {
      StringBuilder row = new StringBuilder();
      for (int i = 0; i < WORKLOADS.size(); i++) {
        int column = i;
        Timings timings = new Timings(title, runs.stream().map(run -> run.get(column)).toList());
        row.append(String.format(Locale.ROOT, "%10.2f", timings.median()));
      }
      log(row + "  " + title);
    });
    log("Target for small files: twice as fast as Gluster's defaults.");
    log(
        String.format(
            Locale.ROOT,
            "Unpacking on the block volume is %.1f times as fast as on the shared volume (budget: at"
                + " least 30), and takes %.1f times as long as on the local disk (budget: at most 8).",
            unpacking(results, SHARED).ratiosTo(unpacking(results, BLOCK)).median(),
            unpacking(results, BLOCK).ratiosTo(unpacking(results, LOCAL)).median()));
  }

  private static Timings unpacking(Map<String, List<List<Double>>> results, String title) {
    return new Timings(
        title, results.getOrDefault(title, List.of()).stream().map(List::getFirst).toList());
  }

  private static void log(String message) {
    System.out.println(message);
  }
}
