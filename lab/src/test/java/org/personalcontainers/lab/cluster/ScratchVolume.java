package org.personalcontainers.lab.cluster;

import java.time.Duration;
import java.util.List;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/** A Gluster volume with one file, which the cluster does not manage. It is mounted on pi1. */
record ScratchVolume(RealLab lab) implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(1);
  static final Duration DELAY = Duration.ofSeconds(6);
  static final String BRICK = "/gluster/race";
  static final String MOUNT = "/run/race";

  /** The agents' queries take Gluster's lock too. */
  private static final String RETRY =
      "for i in 1 2 3 4 5; do gluster --mode=script volume %s && exit; sleep 1; done; exit 1";

  /** Returns the options that make a file operation take {@link #DELAY} on each brick. */
  static String delay(String call) {
    return "debug.delay-gen posix delay-gen.enable %s delay-gen.delay-percentage 100 delay-gen.delay-duration %d"
        .formatted(call, DELAY.toNanos() / 1000);
  }

  /** Creates the volume with the options of one of the cluster's volumes, and some more. */
  void create(String template, String moreOptions) {
    gluster("create race replica 3 pi1:%1$s pi2:%1$s pi3:%1$s force".formatted(BRICK));
    List<String> options =
        gluster("info " + template)
            .lines()
            .dropWhile(line -> !line.startsWith("Options"))
            .skip(1)
            .filter(line -> !line.matches(".*(transport|nfs|granular|fips|heal-timeout).*"))
            .map(line -> line.replaceFirst(":", ""))
            .toList();
    gluster("set race " + String.join(" ", options));
    gluster("set race " + moreOptions);
    gluster("start race");
    // Each brick's clients are the three self-heal daemons.
    Await.until(
        TIMEOUT,
        "the self-heal daemons to connect",
        () -> gluster("status race clients").split("Clients connected : 3", -1).length == 4);
  }

  RealNode writer() {
    return lab.node("pi1");
  }

  /** Mounts the volume, creates the file, and returns its GFID. */
  String createFile(String mountType, int bytes) {
    return writer()
        .shell(
            """
            set -e
            mkdir -p %1$s
            mount -t %2$s pi1:/race %1$s
            yes OLD | head -c %3$d | dd of=%1$s/file bs=1M iflag=fullblock conv=fsync status=none
            getfattr --absolute-names --only-values -n glusterfs.gfid.string %1$s/file | tr -d '\\0'
            """
                .formatted(MOUNT, mountType, bytes));
  }

  /** Records an unfinished or a missed write in the node's copy of the file. */
  static void mark(RealNode node, String name) {
    node.shell(
        "setfattr -n trusted.afr.%s -v 0x000000010000000000000000 %s/file".formatted(name, BRICK));
  }

  static boolean hasNewData(RealNode node) {
    return node.run("grep", "-q", "NEW", BRICK + "/file").ok();
  }

  String brickPort(RealNode node) {
    return gluster("status race %s:%s detail".formatted(node, BRICK))
        .replaceFirst("(?s).*TCP Port +: (\\d+).*", "$1");
  }

  String gluster(String command) {
    return writer().shell(RETRY.formatted(command));
  }

  @Override
  public void close() {
    writer().run("umount", MOUNT);
    writer().run("sh", "-c", RETRY.formatted("stop race"));
    writer().run("sh", "-c", RETRY.formatted("delete race"));
    lab.nodes().forEach(node -> node.run("rm", "-r", BRICK));
  }
}
