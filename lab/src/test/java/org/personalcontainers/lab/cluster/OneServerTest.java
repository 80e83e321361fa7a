package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Runs every command of the single-server guide, with Pebble as the ACME server. Slow, because it
 * compiles podinfo.
 */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OneServerTest {
  /** The input for commands that prompt. */
  private static final Map<String, String> ANSWERS =
      Map.of(
          "pcctl cluster edit", "y\n",
          "pcctl stack deploy httpd", "two.example.org\n\n");

  private RealNode server;
  private GuideRunner guide;

  @BeforeAll
  void bootstrap(RealLab lab) {
    server = lab.node("pi1");
    GuideRunner.loadImages(server);
    GuideRunner.loadStackImage(server, "haproxy");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    PebbleServer pebble = PebbleServer.start(lab, server, server);
    guide = new GuideRunner(List.of("one-server.md"), server, ANSWERS);
    guide.setIngressEdit(pebble.ingressSettings());
  }

  @Test
  void everyCommandSucceeds() throws IOException {
    guide.runAll(List.of(server));
    guide.awaitServed(server, "https://two.example.org/", "<h1>Two</h1>");
    CommandResult again = guide.run("pcctl stack deploy httpd");
    assertTrue(again.out().contains("No changes"), again.toString());
    assertFalse(again.out().contains("Domain of the website"), again.toString());
    assertEquals(2, guide.run("pcctl app ls").out().lines().count(), "the header and podinfo");
  }
}
