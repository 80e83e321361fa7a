package org.personalcontainers.agent.gluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;

/** Tests the glusterd configuration that the package installs before glusterd first runs. */
class PackagedGlusterdTest {
  private static final String UNIT = SystemdClient.UNIT_DIRECTORY + "glusterd.service.d";

  @TempDir Path root;
  private NodeFileSystem files;

  @BeforeEach
  void setUpFiles() {
    files = new NodeFileSystem(root);
  }

  private void install() {
    CommandRunner inRoot = new ProcessCommandRunner(List.of("env", "DPKG_ROOT=" + root));
    assertEquals(
        new CommandRunner.Exited(0, "", ""),
        inRoot.run(Duration.ofSeconds(30), List.of("sh", "src/deb/control/preinst", "install")));
  }

  private Map<String, String> texts() throws IOException {
    TreeMap<String, String> texts = new TreeMap<>();
    for (String name : files.list(UNIT)) {
      texts.put(name, files.read(UNIT + "/" + name).orElseThrow());
    }
    return texts;
  }

  /** Otherwise every node would restart glusterd in the middle of a bootstrap. */
  @Test
  void preinstMatchesAgentConfiguration() throws IOException {
    install();
    Map<String, String> packaged = texts();
    new GlusterdUnitConfigurer(files, (_, _, _) -> new CommandRunner.Exited(0, "", "")).configure();
    assertEquals(texts(), packaged);
  }

  /**
   * By then glusterd may have volumes that need these files. deb.state lists what a purge reports.
   */
  @Test
  void purgeListsFilesItLeaves() throws IOException {
    install();
    String pom = Files.readString(Path.of("pom.xml"));
    for (String name : texts().keySet()) {
      assertTrue(pom.contains(" " + UNIT + "/" + name), name);
    }
  }

  @Test
  void preinstSkipsGlusterdWithVolumes() throws IOException {
    Files.createDirectories(root.resolve("var/lib/glusterd/vols/photos"));
    install();
    assertEquals(Map.of(), texts());
  }
}
