package org.personalcontainers.lab.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;

/** Tests how the packages' install scripts affect a busy node. */
class AotCacheBuildTest {
  /** A fake JVM that writes its OOM score adjustment into the cache file. */
  private static final String JVM =
      """
      for given in "$@"; do
        case $given in -XX:AOTCacheOutput=*) cat /proc/self/oom_score_adj > "${given#*=}" ;; esac
      done
      """;

  @TempDir private Path root;

  /** The training run can need more memory than a small node has free. */
  @ParameterizedTest
  @CsvSource({
    "../cli/src/deb/control/postinst, pcctl",
    "../packaging/daemon/control/postinst, @deb.package@"
  })
  void trainingRunIsKilledFirstWhenMemoryRunsOut(String script, String name) throws IOException {
    Path jvm = Files.writeString(root.resolve("jvm"), JVM);
    Path cache = root.resolve("var/cache/personal-containers").resolve(name).resolve("25.aot");
    Path share = root.resolve("usr/share/personal-containers").resolve(name);
    Files.writeString(
        Files.createDirectories(share).resolve("launch.sh"),
        "share=none java=sh flags=%s class_path=none cache=%s\n".formatted(jvm, cache));

    CommandRunner inRoot = new ProcessCommandRunner(List.of("env", "DPKG_ROOT=" + root));
    assertEquals(
        new CommandRunner.Exited(0, "", ""),
        inRoot.run(Duration.ofSeconds(30), List.of("sh", script, "configure")));

    assertEquals("1000\n", Files.readString(cache));
  }
}
