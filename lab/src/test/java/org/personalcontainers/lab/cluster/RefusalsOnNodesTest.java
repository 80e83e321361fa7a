package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Both daemons must log and count what they refuse. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RefusalsOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** A source address that no daemon uses. */
  private static final String CLIENT = "127.0.0.77";

  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    pi1 = lab.node("pi1");
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
  }

  @ParameterizedTest
  @CsvSource({"manager, 7670", "agent, 7671"})
  void logsRefusedRequestsOnceAndCountsAll(String daemon, int port) {
    String error = curl(port).text();
    String reason = error.contains("unauthenticated\"") ? "unauthenticated" : "forbidden";
    assertTrue(error.contains("\"" + reason + "\""), error);
    curl(port);
    curl(port);
    assertLoggedOnce(daemon, "refused request from " + CLIENT + " (" + reason + "): port " + port);
    assertTrue(count(daemon, reason) >= 3);
  }

  @ParameterizedTest
  @CsvSource({"manager, 7670", "agent, 7671"})
  void logsAndCountsFailedHandshake(String daemon, int port) {
    double before = count(daemon, "tls_handshake");
    pi1.run("curl", "-sk", "--interface", CLIENT, "--tls-max", "1.2", url(port));
    assertLoggedOnce(
        daemon, "refused connection from " + CLIENT + " (tls_handshake): port " + port);
    assertTrue(count(daemon, "tls_handshake") > before);
  }

  private CommandResult curl(int port) {
    return pi1.run("curl", "-sk", "--interface", CLIENT, url(port));
  }

  private static String url(int port) {
    return "https://127.0.0.1:" + port + "/v1/status";
  }

  private void assertLoggedOnce(String daemon, String text) {
    Await.until(TIMEOUT, "the log line '" + text + "'", () -> linesWith(daemon, text) > 0);
    assertEquals(1, linesWith(daemon, text));
  }

  private long linesWith(String daemon, String text) {
    return pi1.output("journalctl", "-o", "cat", "-u", "personal-containers-" + daemon)
        .lines()
        .filter(line -> line.contains(text))
        .count();
  }

  private double count(String daemon, String reason) {
    String socket = "/run/personal-containers/" + daemon + ".sock";
    String name = "personal_containers_" + daemon + "_refusals_total{reason=\"" + reason + "\"}";
    return pi1.output("curl", "-s", "--unix-socket", socket, "http://localhost/metrics")
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }
}
