package org.personalcontainers.agent.mount;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.volume.MountStatus;

/**
 * Manages the standard directories in a volume, owned by root and the docker group. The setgid bit
 * on the top directory passes the group on to everything that is created inside.
 */
final class VolumeDirectoryTree {
  private static final List<String> SHARED = List.of("config", "logs", "services");
  private static final String PRIVATE = "private";

  /** A mount that takes longer is reported as slow. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration CREATE_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Creates directories with the inherited group, as mkdir by a group member would. Others can
   * enter them: on the host the parent directory blocks access, and in a container the process can
   * run as any user.
   */
  private static final String MKDIR_SCRIPT =
      """
      umask 002
      point=$1
      shift
      for path do
        real=$(realpath -m -- "$path")
        case $real in
          "$point"/*) test -e "$real" || { mkdir -p -- "$real" && sync -f -- "$real"; } || exit ;;
        esac
      done
      """;

  private static final String UNKNOWN = "";

  private final CommandRunner runner;

  /** For each mount point that did not respond, the device number that it had before the probe. */
  private final Map<HostPath, String> hungDevices = new ConcurrentHashMap<>();

  VolumeDirectoryTree(CommandRunner runner) {
    this.runner = runner;
  }

  /**
   * Probes the mount in a child process, which can hang. A process that hangs in the kernel cannot
   * be killed and ties up agent threads, so no second probe is sent to the same filesystem until it
   * exits. A mount that returns an error is reported as disconnected.
   */
  MountStatus observe(HostPath mountPoint, MountStatus.Source source) {
    List<String> argv = statCommand(mountPoint);
    Optional<String> previous =
        Optional.ofNullable(hungDevices.get(mountPoint)).filter(_ -> isRunning(argv));
    String device = previous.isPresent() ? deviceNumber(mountPoint) : UNKNOWN;
    if (previous.filter(device::equals).isPresent()) {
      return slowMount(source);
    }
    return switch (runner.run(PROBE_TIMEOUT, argv)) {
      case CommandRunner.Exited(int exitCode, String output, String stderr) -> {
        hungDevices.remove(mountPoint);
        yield toMountStatus(mountPoint, source, new TreeSet<>(output.lines().toList()));
      }
      case CommandRunner.Failed failure -> {
        hungDevices.put(mountPoint, device);
        yield slowMount(source);
      }
    };
  }

  /** Returns whether the last probe of the mount point is still hanging. */
  boolean isHung(HostPath mountPoint) {
    return hungDevices.containsKey(mountPoint) && isRunning(statCommand(mountPoint));
  }

  private static List<String> statCommand(HostPath mountPoint) {
    List<String> argv = new ArrayList<>(List.of("stat", "-c", "%n|%a|%U|%G", "--"));
    argv.add(mountPoint.value());
    SHARED.forEach(name -> argv.add(mountPoint.resolve(name).value()));
    argv.add(mountPoint.resolve(PRIVATE).value());
    return argv;
  }

  /** Returns whether a child process is still running the command. */
  private static boolean isRunning(List<String> argv) {
    List<String> expectedArguments = argv.subList(1, argv.size());
    return ProcessHandle.current()
        .children()
        .flatMap(child -> child.info().arguments().stream())
        .anyMatch(arguments ->
            Collections.indexOfSubList(Arrays.asList(arguments), expectedArguments) >= 0);
  }

  /**
   * The device number identifies a new mount, which can respond while a probe still hangs in the
   * old one.
   */
  private String deviceNumber(HostPath mountPoint) {
    CommandRunner.Result result = runner.run(PROBE_TIMEOUT, List.of("cat", "/proc/1/mountinfo"));
    return result instanceof CommandRunner.Exited(_, String table, _)
        ? MountTable.parse(table).device(mountPoint.value()).orElse(UNKNOWN)
        : UNKNOWN;
  }

  private static MountStatus slowMount(MountStatus.Source source) {
    return new MountStatus(source, MountStatus.Health.SLOW, MountStatus.Tree.INCOMPLETE);
  }

  private static MountStatus toMountStatus(
      HostPath mountPoint, MountStatus.Source source, Set<String> lines) {
    boolean responsive = lines.stream().anyMatch(line -> line.startsWith(mountPoint + "|"));
    return new MountStatus(
        source,
        responsive ? MountStatus.Health.RESPONSIVE : MountStatus.Health.DISCONNECTED,
        lines.containsAll(expected(mountPoint))
            ? MountStatus.Tree.COMPLETE
            : MountStatus.Tree.INCOMPLETE);
  }

  private static List<String> expected(HostPath mountPoint) {
    List<String> lines = new ArrayList<>(List.of(mountPoint + "|2774|root|docker"));
    SHARED.forEach(name -> lines.add(mountPoint.resolve(name) + "|2774|root|docker"));
    lines.add(mountPoint.resolve(PRIVATE) + "|2770|root|docker");
    return lines;
  }

  DaemonResult create(HostPath mountPoint) throws IOException {
    create("2774", List.of(mountPoint.value()));
    create("2774", SHARED.stream().map(name -> mountPoint.resolve(name).value()).toList());
    create("2770", List.of(mountPoint.resolve(PRIVATE).value()));
    runner.runChecked(CREATE_TIMEOUT, List.of("sync", "--file-system", mountPoint.value()));
    return new DaemonResult.Done();
  }

  /**
   * Creates missing directories. Existing ones are unchanged, and symlinks that lead out of the
   * mount are not followed.
   */
  DaemonResult createMissing(HostPath mountPoint, List<HostPath> directories) {
    List<String> argv =
        new ArrayList<>(List.of("sh", "-c", MKDIR_SCRIPT, "sh", mountPoint.value()));
    directories.forEach(directory -> argv.add(directory.value()));
    return switch (runner.run(CREATE_TIMEOUT, argv)) {
      case CommandRunner.Exited(int exitCode, String output, String stderr) when exitCode == 0 ->
          new DaemonResult.Done();
      case CommandRunner.Exited(int exitCode, String output, String stderr) ->
          new DaemonResult.Rejected(stderr.strip());
      case CommandRunner.Failed failure ->
          new DaemonResult.Indeterminate("the mount at " + mountPoint + " is not responding");
    };
  }

  private void create(String mode, List<String> directories) throws IOException {
    List<String> argv =
        new ArrayList<>(List.of("install", "-d", "-o", "root", "-g", "docker", "-m", mode, "--"));
    argv.addAll(directories);
    runner.runChecked(CREATE_TIMEOUT, argv);
  }
}
