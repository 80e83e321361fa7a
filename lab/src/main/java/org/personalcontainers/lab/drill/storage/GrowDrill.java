package org.personalcontainers.lab.drill.storage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.cluster.LabIngress;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealNode;

/**
 * Grows a cluster from one node to three and replicates its volume, while two services and a writer
 * use it.
 */
public record GrowDrill(boolean powerCut) implements Drill {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final String BRICKS = "/gluster/volumes/docker/brick.";

  private static final String CREATE_FILES =
      """
      set -e; mkdir -p /opt/docker/services/old/a/b; cd /opt/docker/services/old
      head -c 90000 /dev/urandom | split -b 3000 - a/b/
      head -c 20M /dev/urandom > large; truncate -s 10M sparse; ln large a/hard-link
      ln -s large link; ln -s /missing dangling; mkfifo pipe; mkdir empty
      echo text > "$(printf 'not-utf8-\\377')"; touch -d 2020-01-01 large
      chown -R 999:998 a; chmod 700 a; sync -f .
      """;

  private static final String DESCRIBE_FILES =
      """
      cd "$1/services/old" && { find . -printf '%p %y %m %U:%G %l\\n' | sort
        find . -type f -printf '%p %Ts ' -exec cksum {} ';' | sort; find . -samefile large | sort; }
      """;

  @Override
  public String name() {
    return powerCut ? "grow-power-cut" : "grow";
  }

  @Override
  public String description() {
    return "grow from one node to three with live data"
        + (powerCut ? ", and cut the power of all nodes half-way" : "");
  }

  @Override
  public InitialState initialState() {
    return InitialState.BARE;
  }

  @Override
  public void run(DrillContext context) {
    RealNode first = context.node("pi1");
    LabBootstrapper single = LabBootstrapper.of(context.lab(), "home", "pi1");
    single.writeJoinFiles();
    single.bootstrap();
    Path image =
        ImageStore.of(LabHome.fromEnvironment(), context::log).archive("stefanprodan/podinfo");
    context.nodes().forEach(node -> node.load(image));
    first.shell(CREATE_FILES);
    String files = describeFiles(first, "/opt/docker");
    deploy(first, "early", "always");
    addNodes(context);
    deploy(first, "pinned", "on-failure");
    context.check(constraints(first).contains("pi1"), "the service is not pinned to its files");
    context.node("pi2").shell("echo kept > /opt/docker/other; sync -f /opt/docker");
    checkRefusal(context, first);
    try (ChecksumWriter writer = ChecksumWriter.start(first)) {
      replicate(context, first);
      writer.awaitWrites();
      writer.stop();
      for (RealNode node : context.nodes()) {
        String brick =
            node.shell("ls -d " + BRICKS + "*/.glusterfs | tail -1")
                .strip()
                .replace("/.glusterfs", "");
        for (String root : List.of("/opt/docker", brick)) {
          context.log("  " + writer.verify(node, root));
          String copy = describeFiles(node, root);
          context.check(
              copy.equals(files),
              "%s:%s has other files: %s"
                  .formatted(
                      node,
                      root,
                      copy.lines().filter(line -> !files.contains(line)).limit(10).toList()));
        }
      }
    }
    context.check(
        context.node("pi2").output("cat", BRICKS + "1/other").contains("kept"),
        "the file of pi2 was not kept");
    checkServices(context, first);
    context.awaitHealthy(System.nanoTime(), "after the replication");
  }

  /** The new nodes have another GID for the docker group, and must adopt that of the files. */
  private static void addNodes(DrillContext context) {
    List.of("pi2", "pi3")
        .forEach(name -> context.node(name).output("groupmod", "-g", "950", "docker"));
    new LabBootstrapper(context.lab()).writeJoinFiles();
    context.await(
        TIMEOUT,
        "the offer to replicate the volume",
        () -> {
          CommandResult status = context.node("pi1").run("pcctl", "cluster", "status");
          return status.ok()
              && status.out().contains("quorum 3/3")
              && (status.out() + status.err()).contains("pcctl volume replicate docker");
        });
  }

  private static void checkRefusal(DrillContext context, RealNode node) {
    CommandResult refused = pcctl(context, node, "volume replicate docker --yes");
    context.check(
        !refused.ok() && refused.err().contains("--from"), "the user was not asked to choose");
    CommandResult plan = pcctl(context, node, "volume replicate docker --from pi1 --dry-run");
    context.check(
        plan.out().contains("early_app, pinned_app"), "the plan does not announce the restarts");
  }

  private void replicate(DrillContext context, RealNode node) {
    long startNanos = System.nanoTime();
    String command = "volume replicate docker --from pi1 --yes";
    if (powerCut) {
      context.check(
          pcctl(context, node, command + " --no-wait").ok(), "the replication did not start");
      context.await(
          TIMEOUT,
          "the copy to begin",
          () -> context.node("pi2").run("sh", "-c", "ls -d " + BRICKS + "*/services/old/a").ok());
      context.lab().kill(context.names());
      context.log("  power cut after %.1f s".formatted(DrillContext.secondsSince(startNanos)));
      context.boot(context.names());
      context.await(TIMEOUT, "a leader", () -> node.run("pcctl", "operation", "show", "1").ok());
      command = "operation show 1 --watch";
    }
    context.check(pcctl(context, node, command).ok(), "the replication failed");
    context.log("  replicated after %.1f s".formatted(DrillContext.secondsSince(startNanos)));
  }

  private void checkServices(DrillContext context, RealNode node) {
    context.check(!constraints(node).contains("hostname"), "the service is still pinned");
    context.check(
        node.output("stat", "-c", "%g", "/opt/docker/services")
                .strip()
                .equals(context.node("pi3").shell("getent group docker | cut -d: -f3").strip())
            && !node.shell("getent group docker").contains(":950:"),
        "the nodes did not adopt the GID of the files");
    for (String stack : List.of("early", "pinned")) {
      String directory = "/opt/docker/services/" + stack;
      context.await(
          TIMEOUT,
          stack + " to write",
          () ->
              node.run(
                      "sh", "-c", "[ $(($(date +%s) - $(tail -1 " + directory + "/times))) -lt 3 ]")
                  .ok());
      if (!powerCut) {
        long starts = node.output("cat", directory + "/starts").lines().count();
        long[] times =
            node.output("cat", directory + "/times").lines().mapToLong(Long::parseLong).toArray();
        long gap =
            IntStream.range(1, times.length)
                .mapToLong(i -> times[i] - times[i - 1])
                .max()
                .orElseThrow();
        context.log("  %s: started %d times; longest pause %d s".formatted(stack, starts, gap));
        context.check(starts == 2, stack + " was not restarted exactly once");
      }
    }
  }

  private static String constraints(RealNode node) {
    return node.output(
        "docker",
        "service",
        "inspect",
        "pinned_app",
        "--format",
        "{{.Spec.TaskTemplate.Placement.Constraints}}");
  }

  private static String describeFiles(RealNode node, String root) {
    return node.output("sh", "-c", DESCRIBE_FILES, "sh", root);
  }

  /** The service keeps a file open, and exits if a write fails. */
  private static void deploy(RealNode node, String stack, String restart) {
    String file =
        """
        services:
          app:
            image: %s
            user: root
            restart: %s
            volumes: [/opt/docker/services/%s:/data]
            entrypoint:
              - sh
              - -c
              - trap 'exit 0' TERM; echo start >> /data/starts; exec 3>> /data/times;
                while echo $$(date +%%s) >&3; do sleep 0.5; done; exit 1
        """
            .formatted(LabIngress.PODINFO, restart, stack);
    node.outputWithin(
        TIMEOUT,
        "sh",
        "-c",
        "printf %s \"$1\" > /run/$2.yml && pcctl stack deploy /run/$2.yml --yes",
        "sh",
        file,
        stack);
  }

  private static CommandResult pcctl(DrillContext context, RealNode node, String arguments) {
    CommandResult result = node.runWithin(TIMEOUT, ("pcctl " + arguments).split(" "));
    context.log(
        ("$ pcctl " + arguments + "\n" + result.out() + result.err()).indent(4).stripTrailing());
    return result;
  }
}
