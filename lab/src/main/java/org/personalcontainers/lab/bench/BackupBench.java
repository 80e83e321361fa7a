package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.personalcontainers.lab.cluster.ClusterHealthCheck;
import org.personalcontainers.lab.cluster.DatabaseStack;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares a backup of a stack with plain restic on the same files and the same server. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = "Compare pcctl backup run with plain restic, for new and for unchanged files.")
public final class BackupBench implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final String FILES = "/opt/docker/services/photos/files";
  private static final String COMPOSE =
      """
      services:
        app: {image: "%s", entrypoint: [sleep, "999999"], volumes: ["/opt/docker/services/${PCCTL_STACK}/files:/files"]}
      """
          .formatted(DatabaseStack.SQLITE_IMAGE);

  @Option(
      names = "--files",
      paramLabel = "N",
      description = "Number of files of 1.5 MB (default: ${DEFAULT-VALUE}).")
  private int files = 400;

  @Override
  public Integer call() {
    BenchCluster.measure(Optional.empty(), System.out::println, this::measure);
    return 0;
  }

  private void measure(RealLab lab) {
    LabStack.loadImages(lab, DatabaseStack.SQLITE_IMAGE);
    LabStack stack = new LabStack(lab, "photos");
    stack.deploy(COMPOSE);
    RealNode server = lab.nodes().getFirst();
    server.shell(
        "ssh-keygen -qt ed25519 -N '' -f /root/key && mkdir -p /root/.ssh && cat /root/key.pub >> /root/.ssh/authorized_keys");
    String location = "sftp:root@" + server.address() + ":/gluster/";
    LabStack.pcctl(lab, "backup init " + location + "ours --ssh-key /root/key");
    RealNode node = holder(lab, stack);
    node.output(
        "sh",
        "-c",
        "umask 077; echo \"$1\" > /root/plain-key",
        "sh",
        server.shell("cat /root/key"));
    String restic =
        "RESTIC_PASSWORD=x restic -o 'sftp.args=-i /root/plain-key -oStrictHostKeyChecking=no' -r "
            + location
            + "plain ";
    node.shell(restic + "init");
    node.outputWithin(
        TIMEOUT,
        "sh",
        "-ec",
        "for i in $(seq %d); do head -c 1500001 /dev/urandom > %s/$i.jpg; done; sync"
            .formatted(files, FILES));
    for (String state : List.of("New files", "Unchanged files")) {
      List<Timings> times =
          List.of(
              time(lab, "restic backup", node, restic + "backup " + FILES),
              time(lab, "pcctl backup run", node, "pcctl backup run photos"));
      System.out.println(ResultTables.table(state + ", milliseconds", times));
    }
    LabStack.pcctl(lab, "node drain " + node + " --yes");
    Await.until(
        TIMEOUT,
        "the service to move",
        () ->
            stack.container(node, "app").isEmpty()
                && lab.nodes().stream().anyMatch(it -> !stack.container(it, "app").isEmpty()));
    RealNode other = holder(lab, stack);
    long before = received(other);
    System.out.println(
        ResultTables.table(
            "Unchanged files from another node, milliseconds",
            List.of(time(lab, "pcctl backup run", other, "pcctl backup run photos"))));
    System.out.println(
        "Its Gluster clients read "
            + (received(other) - before) / 1_000_000
            + " MB of "
            + files * 3 / 2
            + " MB.");
  }

  private static RealNode holder(RealLab lab, LabStack stack) {
    return lab.nodes().stream()
        .filter(node -> !stack.container(node, "app").isEmpty())
        .findFirst()
        .orElseThrow();
  }

  private static long received(RealNode node) {
    return Long.parseLong(
        node.shell(
            "for p in $(pgrep -x glusterfs); do cat /proc/$p/io; done | awk '/^rchar/ {n += $2} END {printf \"%.0f\", n}'"));
  }

  private static Timings time(RealLab lab, String name, RealNode node, String script) {
    ClusterHealthCheck.await(lab, TIMEOUT);
    long start = System.nanoTime();
    node.outputWithin(TIMEOUT, "sh", "-c", script);
    return new Timings(name, List.of((System.nanoTime() - start) / 1e6));
  }
}
