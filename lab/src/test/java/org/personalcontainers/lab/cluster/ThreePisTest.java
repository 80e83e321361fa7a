package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Runs every command of the three-Pi guide, and cuts the power of the node that has the database.
 * Pebble and a stand-in replace Let's Encrypt and DuckDNS.
 */
@RealNodes(3)
class ThreePisTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String BOOTSTRAP = "pcctl cluster bootstrap";
  private static final String URL = "https://miniflux." + DuckDnsStandIn.DOMAIN;

  /** The first node is also the NAS. A key of root replaces the password that a reader enters. */
  private static final String ALLOW_LOGIN =
      """
      mkdir -p /root/.ssh && cd /root/.ssh && ssh-keygen -qt ed25519 -N '' -f id_ed25519
      cat id_ed25519.pub >> authorized_keys && ssh-keyscan pi1 >> known_hosts
      """;

  @Test
  void guideLeadsToAppThatSurvivesPowerCut(RealLab lab) throws Exception {
    RealNode first = lab.node("pi1");
    String vip = first.address().replaceFirst("[0-9]+$", "9");
    prepare(lab);
    GuideRunner guide =
        new GuideRunner(
            List.of("three-pis.md"),
            first,
            Map.of(
                BOOTSTRAP,
                "y\n",
                "pcctl cluster domain " + DuckDnsStandIn.DOMAIN,
                DuckDnsStandIn.TOKEN
                    + "\n"
                    + GuideRunner.AFTER_HIDDEN_INPUT
                    + "me@lab.test\n"
                    + vip
                    + "\ny\n",
                "pcctl stack deploy miniflux",
                "\ny\n"));
    try (DuckDnsStandIn duckDns = new DuckDnsStandIn(lab)) {
      for (String command : guide.commands()) {
        if (command.startsWith("curl ")) {
          Await.until(TIMEOUT, command, () -> curl(first, command.substring(5)).ok());
          continue;
        }
        CommandResult result = guide.run(command, command.replace("backup@nas.lan", "root@pi1"));
        System.out.println("$ " + command + "\n" + result.out());
        assertTrue(result.ok(), command);
        if (command.equals(BOOTSTRAP)) {
          duckDns.replaceLetsEncrypt(first);
        }
      }
      assertEquals(List.of(vip), duckDns.dns().addresses(DuckDnsStandIn.DOMAIN));
      pullPlugOfDatabase(lab);
    }
  }

  /** Loads the lab's images under the tags that a reader would pull. */
  private static void prepare(RealLab lab) {
    new CatalogueCluster(lab).load("traefik", "miniflux/miniflux", "postgres:17");
    String file = new String(StackCatalogue.find("miniflux").orElseThrow(), StandardCharsets.UTF_8);
    String version = "(?s).*%s_VERSION: \\{default: \"?([\\d.]+).*";
    for (RealNode node : lab.nodes()) {
      node.output(
          "docker",
          "tag",
          "miniflux/miniflux:2.2.6",
          "miniflux/miniflux:" + file.replaceFirst(version.formatted("MINIFLUX"), "$1"));
      node.output(
          "docker",
          "tag",
          "postgres:17",
          "postgres:" + file.replaceFirst(version.formatted("POSTGRES"), "$1"));
    }
    lab.node("pi1").shell(ALLOW_LOGIN);
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
  }

  private static void pullPlugOfDatabase(RealLab lab) {
    RealNode first = lab.node("pi1");
    String login =
        "-uadmin:"
            + first.shell("pcctl stack password miniflux | awk '/^ADMIN_PASSWORD/ {print $2}'");
    String categories = URL + "/v1/categories";
    assertTrue(curl(first, login, "--json", "{\"title\": \"Kept\"}", categories).ok());
    RealNode holder =
        new BlockStoreProbe(lab).mountedOn(new BlockVolumeName("miniflux_db")).getFirst();

    lab.kill(List.of(holder.name()));

    RealNode client = LabStack.runningNodes(lab).getFirst();
    Await.until(
        TIMEOUT,
        "Miniflux to return",
        () -> curl(client, login, categories).out().contains("Kept"));
  }

  /** Resolves the name and verifies the certificate, like a phone in the LAN. */
  private static CommandResult curl(RealNode client, String... arguments) {
    return client.run(
        Stream.concat(
                Stream.of("curl", "-sfm10", "--cacert", "/root/root.pem"), Stream.of(arguments))
            .toArray(String[]::new));
  }
}
