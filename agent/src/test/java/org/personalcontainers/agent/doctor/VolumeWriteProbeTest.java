package org.personalcontainers.agent.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.doctor.DiagnosticsEndpoint.VolumeWriteProbe;
import org.personalcontainers.core.diagnostic.DiagnosticResult;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;

class VolumeWriteProbeTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final HostPath MOUNT = new HostPath("/data");

  @TempDir private Path root;

  private DiagnosticResult probe() {
    return new VolumeWriteProbe(
            PI1, root, new ProcessCommandRunner(List.of()), Duration.ofMinutes(1))
        .start(MOUNT)
        .join();
  }

  @Test
  void leavesNoFileAndFollowsNoLink() throws IOException {
    Path volume = Files.createDirectory(root.resolve("data"));
    Path victim = Files.writeString(root.resolve("victim"), "unchanged");
    Files.createSymbolicLink(volume.resolve(".pcctl-doctor-pi1"), victim);

    assertEquals(DiagnosticResult.Outcome.PASSED, probe().outcome());

    assertEquals("unchanged", Files.readString(victim));
    assertEquals(0, volume.toFile().list().length);
  }

  @Test
  void reportsErrorOfFileSystem() {
    assertEquals(
        "Cannot write and read a file in /data: No such file or directory.", probe().message());
  }

  @Test
  void timesOutAndStartsOneProcessForHungMount() {
    Semaphore started = new Semaphore(0);
    Semaphore mount = new Semaphore(0);
    CommandRunner hung =
        (_, _, input) -> {
          started.release();
          mount.acquireUninterruptibly();
          return new CommandRunner.Exited(0, input, "");
        };
    VolumeWriteProbe probe = new VolumeWriteProbe(PI1, root, hung, Duration.ofMillis(50));

    assertEquals(DiagnosticResult.Outcome.FAILED, probe.start(MOUNT).join().outcome());
    started.acquireUninterruptibly();
    assertEquals(DiagnosticResult.Outcome.FAILED, probe.start(MOUNT).join().outcome());

    assertEquals(0, started.availablePermits());
    mount.release();
  }
}
