package org.personalcontainers.lab.drill.storage;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.drill.harness.SplitBrainInjector;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Resolves each kind of split-brain, and then restores copies that Gluster does not know to be
 * missing.
 */
public final class SplitBrainDrill implements Drill {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String DIRECTORY = "/opt/docker/conflicts";
  private static final String BRICK = "/gluster/volumes/docker/brick.*[0-9]";

  /** One name has invalid UTF-8, a line break and an escape character. */
  private static final String CREATE =
      """
      mkdir /opt/docker/conflicts && cd /opt/docker/conflicts && mkdir mode.d names lost
      odd=$(printf 'odd \\351\\n\\033"$x')
      for file in app.yml mode "$odd" names/file "names/$odd" lost/pi1 lost/pi2 lost/pi3; do
        echo original > "$file" && sync "$file"
      done
      """;

  /** The versions on pi3 are the newest, and its heal index lacks one file. */
  private static final String DIVERGE =
      """
      cd conflicts
      for file in app.yml odd*; do hostname >> "$file"; diverge "$file" $DATA; done
      for file in mode mode.d; do chmod 0070$(hostname | tr -d pi) $file; diverge $file $METADATA; done
      side=original
      if [ $(hostname) = pi3 ]; then
        side=pi3
        sed -i "/$(gfid app.yml)/d" /run/drill-diverged
        for file in names/file names/odd*; do hostname >> "$file"; new_gfid "$file"; done
      fi
      mkdir names/tree; echo $side > names/tree/file
      register names/tree $side; register names/tree/file $side
      diverge names $ENTRY
      """;

  @Override
  public String name() {
    return "split-brain";
  }

  @Override
  public String description() {
    return "resolve files in split-brain and heal lost copies; all versions must stay retrievable";
  }

  @Override
  public void run(DrillContext context) {
    RealNode node = context.node("pi1");
    try (ChecksumWriter writer = ChecksumWriter.start(node)) {
      node.shell(CREATE);
      SplitBrainInjector.inject(context.nodes(), DIVERGE);
      context.await(
          TIMEOUT,
          "the health SPLIT-BRAIN",
          () -> node.output("pcctl", "volume", "status").contains("SPLIT-BRAIN"));
      pcctl(context, 0, "volume status docker");
      resolveOne(context);
      resolveAll(context);
      checkVersions(context);
      awaitHealOfCopyWithoutHandle(context);
      healLostCopies(context);
      writer.awaitWrites();
      writer.stop();
      context.nodes().forEach(reader -> context.log(writer.verify(reader)));
    }
    node.output("rm", "-r", DIRECTORY);
    context.awaitHealthy(System.nanoTime(), "after the drill");
  }

  private static void resolveOne(DrillContext context) {
    String list = pcctl(context, 0, "volume resolve docker");
    long files = list.lines().filter(line -> line.startsWith("/conflicts/")).count();
    context.check(files == 7, "expected 7 files in split-brain, but found " + files);
    pcctl(context, 0, "volume resolve docker --all --keep newest --dry-run");
    String waiting = pcctl(context, 4, "volume resolve docker /conflicts/app.yml --keep pi2");
    expect(context, "pi1", "tail -n 1 " + BRICK + "/conflicts/app.yml", "pi1");
    String id = waiting.replaceFirst("(?s).*operation show ([0-9]+).*", "$1");
    pcctl(context, 0, "operation show " + id + " --watch --yes");
  }

  private static void resolveAll(DrillContext context) {
    pcctl(context, 5, "volume resolve docker --all --keep newest --yes");
    pcctl(context, 0, "volume resolve docker --all --keep pi2 --yes");
    pcctl(context, 0, "volume status docker --watch");
  }

  private static void checkVersions(DrillContext context) {
    // Listing a directory would keep a client's entry for a replaced file from expiring.
    String read =
        """
        cd /opt/docker/conflicts; odd=$(printf 'odd \\351\\n\\033"$x')
        tail -qn 1 app.yml "$odd" names/file "names/$odd" names/tree/file
        """;
    String chosen = "pi2\npi3\npi3\npi3\noriginal";
    for (String node : List.of("pi1", "pi2", "pi3")) {
      // A heal does not invalidate the metadata that clients have cached.
      context.await(
          TIMEOUT,
          node + " to read the chosen versions",
          () -> context.node(node).run("sh", "-c", read).text().equals(chosen));
      expect(context, node, "cd " + BRICK + "/conflicts && stat -c %a mode mode.d", "702 702");
    }
    String saved = "cd " + BRICK + ".split-brain && ";
    expect(
        context,
        "pi1",
        saved + "tail -qn 1 */*/app.yml */*/odd* */*/names/file */*/names/odd*",
        "pi1 pi1 original original");
    expect(context, "pi2", saved + "tail -qn 1 */*/odd* */*/names/file", "pi2 original");
    expect(
        context,
        "pi3",
        saved + "tail -qn 1 */*/app.yml */*/names/tree/file; stat -c %a */*/mode*",
        "pi3 pi3 703 703");
    context.log("the chosen versions are in the volume, and the others are saved");
  }

  /** As after a full disk, the copy on pi3 lacks its handle. */
  private static void createWithoutHandle(DrillContext context, String name) {
    context.node("pi1").shell("cd %s && echo old > %s && sync %2$s".formatted(DIRECTORY, name));
    context
        .node("pi3")
        .shell("cd %s && find .glusterfs -samefile conflicts/%s | xargs rm".formatted(BRICK, name));
  }

  /** The copy misses a write, and the cluster must heal it without a command. */
  private static void awaitHealOfCopyWithoutHandle(DrillContext context) {
    createWithoutHandle(context, "written");
    context.node("pi1").shell("cd " + DIRECTORY + " && echo new >> written && sync written");
    String read = "tail -n 1 " + BRICK + "/conflicts/written";
    expect(context, "pi3", read, "old");
    long start = System.nanoTime();
    // The agents look for the outdated brick after 30 s, and the leader observes them every 30 s.
    context.await(
        TIMEOUT.multipliedBy(2),
        "the heal of a copy without a handle",
        () -> context.node("pi3").shell(read).equals("new"));
    context.log(
        "a copy without a handle healed in %.0f s".formatted(DrillContext.secondsSince(start)));
  }

  /** Each brick loses a different file. */
  private static void healLostCopies(DrillContext context) {
    createWithoutHandle(context, "unchanged");
    for (RealNode node : context.nodes()) {
      node.shell("cd " + BRICK + " && find . -samefile conflicts/lost/" + node + " | xargs rm");
    }
    pcctl(context, 0, "volume heal docker --full");
    expect(context, "pi3", "stat -c %h " + BRICK + "/conflicts/unchanged", "2");
    for (RealNode node : context.nodes()) {
      expect(
          context,
          node.name().value(),
          "cat " + BRICK + "/conflicts/lost/*",
          "original original original");
    }
  }

  private static void expect(DrillContext context, String node, String script, String words) {
    String actual = String.join(" ", context.node(node).shell(script).lines().toList());
    context.check(
        actual.equals(words),
        "%s: expected \"%s\" from %s, but got \"%s\"".formatted(node, words, script, actual));
  }

  private static String pcctl(DrillContext context, int exitCode, String arguments) {
    long start = System.nanoTime();
    CommandResult result =
        context.node("pi2").runWithin(TIMEOUT, ("pcctl " + arguments).split(" ", -1));
    context.log(
        String.format(
            Locale.ROOT,
            "$ pcctl %s  (%.1f s)%n%s%s",
            arguments,
            DrillContext.secondsSince(start),
            result.out(),
            result.err()));
    context.check(
        result.exitCode() == exitCode,
        "expected exit code " + exitCode + ", but got " + result.exitCode());
    return result.out();
  }
}
