package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;

/**
 * Makes a writer on pi1 lose the source of a heal, which is on pi2, just after that source was
 * chosen. It uses a scratch volume with the options of one of the cluster's volumes.
 */
record HealRace(RealLab lab, String template) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A heal truncates its sinks under its first lock. A write queues behind that delayed call. */
  private static final Duration TRUNCATE_DELAY = Duration.ofSeconds(6);

  private static final String BRICK = "/gluster/race";
  private static final String MOUNT = "/run/race";

  /** The agents' queries take Gluster's lock too. */
  private static final String RETRY =
      "for i in 1 2 3 4 5; do gluster --mode=script volume %s && exit; sleep 1; done; exit 1";

  /** The reason for the heal. */
  enum Mode {
    /** A write on pi2 was interrupted. */
    DIRTY,
    /** pi3 has missed a write. */
    PENDING
  }

  /** Returns which of pi1 and pi3 have the acknowledged write after the heal. */
  List<String> run(Mode mode) {
    RealNode writer = lab.node("pi1");
    RealNode source = lab.node("pi2");
    try {
      createVolume();
      String gfid = createFile(writer);
      Await.until(TIMEOUT, "the file to be closed", () -> !isOpenOnSink(gfid));
      if (mode == Mode.DIRTY) {
        mark(source, "dirty");
      } else {
        Stream.of(writer, source).forEach(node -> mark(node, "race-client-2"));
      }
      // Only the daemon on pi2 finds the file, and it prefers its own brick as the source.
      source.output("touch", BRICK + "/.glusterfs/indices/xattrop/" + gfid);
      String port =
          gluster("status race pi2:" + BRICK + " detail")
              .replaceFirst("(?s).*TCP Port +: (\\d+).*", "$1");
      gluster("heal race");
      Await.until(TIMEOUT, "the heal to start", () -> isOpenOnSink(gfid));

      long start = System.nanoTime();
      writer.shell(
          """
          set -e
          nft 'table inet race { chain output { type filter hook output priority -10;
            ip daddr %s tcp dport %s reject with tcp reset; }; }'
          echo NEW | dd of=%s/file bs=1M seek=15 conv=notrunc,fsync status=none
          """
              .formatted(source.address(), port, MOUNT));
      assertTrue(
          System.nanoTime() - start > TRUNCATE_DELAY.toNanos() / 3,
          "the write did not wait for the heal");
      Await.until(TIMEOUT, "the heal to end", () -> !isOpenOnSink(gfid));
      return Stream.of("pi1", "pi3")
          .filter(name -> lab.node(name).run("grep", "-q", "NEW", BRICK + "/file").ok())
          .toList();
    } finally {
      writer.run("sh", "-c", "nft delete table inet race; umount " + MOUNT);
      writer.run("sh", "-c", RETRY.formatted("stop race"));
      writer.run("sh", "-c", RETRY.formatted("delete race"));
      lab.nodes().forEach(node -> node.run("rm", "-r", BRICK));
    }
  }

  private void createVolume() {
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
    gluster("set race debug.delay-gen posix");
    gluster(
        "set race delay-gen.enable ftruncate delay-gen.delay-percentage 100 delay-gen.delay-duration "
            + TRUNCATE_DELAY.toNanos() / 1000);
    gluster("start race");
    // Each brick's clients are the three self-heal daemons.
    Await.until(
        TIMEOUT,
        "the self-heal daemons to connect",
        () -> gluster("status race clients").split("Clients connected : 3", -1).length == 4);
  }

  /** Returns the file's GFID. */
  private static String createFile(RealNode writer) {
    return writer.shell(
        """
        set -e
        mkdir -p %1$s
        mount -t glusterfs pi1:/race %1$s
        yes OLD | dd of=%1$s/file bs=1M count=16 iflag=fullblock conv=fsync status=none
        getfattr --absolute-names --only-values -n glusterfs.gfid.string %1$s/file | tr -d '\\0'
        """
            .formatted(MOUNT));
  }

  private static void mark(RealNode node, String name) {
    node.shell(
        "setfattr -n trusted.afr.%s -v 0x000000010000000000000000 %s/file".formatted(name, BRICK));
  }

  private boolean isOpenOnSink(String gfid) {
    String files = "ls -l /proc/$(cat /run/gluster/vols/race/pi3-*.pid)/fd; true";
    String open = lab.node("pi3").shell(files);
    return open.contains(gfid) || open.contains(BRICK + "/file");
  }

  private String gluster(String command) {
    return lab.node("pi1").shell(RETRY.formatted(command));
  }
}
