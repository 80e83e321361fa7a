package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Runs every command of the stacks, certificates and secrets guides with the compose files that
 * they show, with Pebble as the ACME server. Slow, because it compiles podinfo.
 */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StacksGuideTest {
  private static final String PASSWORD_TWICE = "swordfish\nswordfish\n";

  private RealNode server;
  private PebbleServer pebble;

  @BeforeAll
  void bootstrap(RealLab lab) {
    server = lab.node("pi1");
    GuideRunner.loadImages(server);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    pebble = PebbleServer.start(lab, server, server);
  }

  @Test
  void stacksAndCertificatesGuideCommandsSucceed() throws IOException {
    GuideRunner guide =
        new GuideRunner(
            List.of("stacks.md", "apps.md", "certificates.md"),
            server,
            Map.of(
                "pcctl stack deploy core", "\n\n",
                "pcctl app deploy httpd:2.4 --domain www.example.org --auth me", PASSWORD_TWICE,
                "pcctl cluster edit", "y\n",
                "pcctl secret set dns_token", PASSWORD_TWICE,
                "pcctl app rm podinfo", "y\n",
                "pcctl stack rm blog", "y\n"));
    guide.setIngressEdit(pebble.ingressSettings());
    guide.writeFirstComposeFile("blog.yml");
    server.shell("echo swordfish > /root/password.txt");
    guide.runAll(List.of(server));
    assertEquals("", server.output("docker", "service", "ls", "-q", "--filter", "name=blog"));
  }

  @Test
  void secretsGuideCommandsSucceed() throws IOException {
    GuideRunner guide =
        new GuideRunner(
            List.of("secrets.md"),
            server,
            Map.of(
                "pcctl secret set token",
                PASSWORD_TWICE,
                "pcctl secret rotate token",
                "y\n" + PASSWORD_TWICE,
                "pcctl secret rm db.password",
                "y\n"));
    guide.writeFirstComposeFile("shop.yml");
    server.shell("openssl genpkey -algorithm ed25519 -out /root/tls.key");
    guide.runAll(List.of(server));
  }
}
