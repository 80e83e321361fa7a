package org.personalcontainers.lab.drill.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.personalcontainers.lab.cluster.BlockStoreProbe;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.RealNode;

/**
 * Resets a writer's connection to a random brick again and again, while heals run. A heal must not
 * overwrite what the writer has written since it lost the heal's source. See ADR 92.
 */
public final class HealRaceDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String SCRIPT = "/run/record-writer.py";
  private static final String LOG = "/run/record-writer.log";
  private static final String MOUNT = "/run/heal-race";
  private static final String UNIT = "record-writer";
  private static final List<String> FILES = List.of("race-1", "race-2", "race-3");

  /** Two shards of the block store. */
  private static final int FILE_BYTES = 32 << 20;

  private static final int MIN_HEALS = 200;
  private static final int MIN_RESETS = 30;

  /** Prints the local port of each connection from the writer's mount to a brick. */
  private static final String CONNECTIONS =
      """
      pid=$(pgrep -f '^/usr/sbin/glusterfs .* %s$')
      ss -Htnp state established 'dport != :24007' | awk -v pid="pid=$pid," 'index($0, pid) { sub(/.*:/, "", $3); print $3 }'
      """
          .formatted(MOUNT);

  @Override
  public String name() {
    return "heal-race";
  }

  @Override
  public String description() {
    return "reset a writer's connections during hundreds of heals; no write may be lost";
  }

  @Override
  public void run(DrillContext context) {
    new BlockStoreProbe(context.lab()).createStore();
    context.nodes().forEach(node -> HostFiles.write(node.hostPath(SCRIPT), script()));
    Random random = new Random(context.seed());
    List<String> problems = new ArrayList<>();
    for (String volume : List.of("docker", "blocks")) {
      problems.addAll(new Run(context, context.nodes().getFirst(), volume).run(random));
    }
    context.check(problems.isEmpty(), String.join("; ", problems));
    context.awaitHealthy(System.nanoTime(), "after the heals");
  }

  private static String script() {
    try (InputStream stream = HealRaceDrill.class.getResourceAsStream("record-writer.py")) {
      return new String(Objects.requireNonNull(stream).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The drill on one volume. */
  private record Run(DrillContext context, RealNode writer, String volume) {
    /** Returns what was lost. */
    List<String> run(Random random) {
      writer.shell(
          "mkdir -p %2$s && mount -t fuse.glusterfs %s:/%3$s %s".formatted(writer, MOUNT, volume));
      try {
        startWriter();
        resetDuringHeals(random);
        // From here on, only the cluster starts heals. The writer continues until one has
        // succeeded.
        long startNanos = System.nanoTime();
        awaitConnections();
        awaitNothingIn("statistics heal-count");
        context.log(
            "%s: healed under the writer after %.1f s"
                .formatted(volume, DrillContext.secondsSince(startNanos)));
        writer.output("systemctl", "stop", UNIT);
        awaitNothingIn("info");
        return compareCopies();
      } finally {
        writer.run("systemctl", "stop", UNIT);
        writer.run("sh", "-c", "rm -f " + paths(MOUNT) + "; umount " + MOUNT);
      }
    }

    private static String paths(String directory) {
      return FILES.stream().map(file -> directory + "/" + file).collect(Collectors.joining(" "));
    }

    private void startWriter() {
      writer.shell(
          """
          set -e
          for file in %1$s; do head -c %2$d /dev/urandom | dd of=$file bs=1M iflag=fullblock conv=fsync status=none; done
          systemd-run -q --collect --unit %3$s python3 %4$s write %5$s %2$d %1$s
          """
              .formatted(paths(MOUNT), FILE_BYTES, UNIT, SCRIPT, LOG));
    }

    private void resetDuringHeals(Random random) {
      int heals = context.fullOrShort(5 * MIN_HEALS, MIN_HEALS);
      int before = startedHeals();
      int resets = 0;
      long startNanos = System.nanoTime();
      Duration timeout = TIMEOUT.multipliedBy(heals).dividedBy(MIN_HEALS);
      while (resets < MIN_RESETS || startedHeals() - before < heals) {
        context.check(
            DrillContext.secondsSince(startNanos) < timeout.toSeconds(),
            "only " + (startedHeals() - before) + " heals have started on " + volume);
        List<String> ports = awaitConnections();
        // Another command can hold Gluster's lock.
        writer.run("gluster", "--mode=script", "volume", "heal", volume);
        Await.elapse(Duration.ofMillis(random.nextInt(500)));
        String port = ports.get(random.nextInt(ports.size()));
        String closed = writer.shell("ss -HKtn state established sport = :" + port);
        context.check(!closed.isBlank(), "ss -K has not closed the writer's connection");
        resets++;
      }
      context.log(
          "%s: %d heals started, %d resets".formatted(volume, startedHeals() - before, resets));
    }

    private List<String> awaitConnections() {
      List<String> ports = new ArrayList<>();
      context.await(
          TIMEOUT,
          "the writer to connect to all bricks",
          () -> {
            ports.clear();
            ports.addAll(writer.shell(CONNECTIONS).lines().toList());
            return ports.size() == context.nodes().size();
          });
      return ports;
    }

    private int startedHeals() {
      String pattern = volume + "-replicate-0: performing data selfheal";
      return context.nodes().stream()
          .map(node -> node.run("grep", "-c", pattern, "/var/log/glusterfs/glustershd.log").text())
          .mapToInt(Integer::parseInt)
          .sum();
    }

    private void awaitNothingIn(String query) {
      String count =
          "gluster volume heal %s %s | grep -cx 'Number of entries: 0'".formatted(volume, query);
      Await.until(
          Duration.ofMinutes(3),
          Duration.ofSeconds(2),
          "volume " + volume + " to heal",
          () ->
              writer
                  .run("sh", "-c", count)
                  .text()
                  .equals(Integer.toString(context.nodes().size())));
    }

    private List<String> compareCopies() {
      String acknowledged = writer.output("cat", LOG);
      long writes = acknowledged.lines().count();
      context.check(writes >= MIN_HEALS, "only " + writes + " writes were acknowledged");
      List<String> problems = new ArrayList<>();
      List<String> checksums = new ArrayList<>();
      for (String brick :
          writer
              .shell("gluster volume info " + volume + " | sed -n 's/^Brick[0-9][0-9]*: //p'")
              .lines()
              .toList()) {
        String[] location = brick.split(":", 2);
        RealNode node = context.node(location[0]);
        String content =
            FILES.stream()
                .map(file -> new BlockStoreProbe.Copy(node, location[1] + "/" + file))
                .flatMap(copy -> copy.shards().stream())
                .collect(Collectors.joining(" ", "cat ", " | "));
        HostFiles.write(node.hostPath(LOG), acknowledged);
        long lost = node.shell(content + "python3 " + SCRIPT + " check " + LOG).lines().count();
        context.log("%s: %d of %d acknowledged writes are lost".formatted(brick, lost, writes));
        if (lost > 0) {
          problems.add(brick + " has lost " + lost + " writes");
        }
        checksums.add(node.shell(content + "sha256sum"));
      }
      if (checksums.stream().distinct().count() > 1) {
        problems.add("the copies of volume " + volume + " differ");
      }
      return problems;
    }
  }
}
