package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Runs {@code pcctl cluster domain} on one server, with Pebble and real name servers. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DomainOnNodeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String DOMAIN = DuckDnsStandIn.DOMAIN;
  private static final String TOKEN = DuckDnsStandIn.TOKEN;

  private CatalogueCluster cluster;
  private RealNode node;
  @AutoClose private DuckDnsStandIn duckDns;

  @BeforeAll
  void start(RealLab lab) throws Exception {
    cluster = CatalogueCluster.bootstrap(lab);
    cluster.load("traefik", LabIngress.PODINFO);
    node = cluster.first();
    duckDns = new DuckDnsStandIn(lab);
    duckDns.replaceLetsEncrypt(node);
    duckDns.set("TXT", "of-the-user");
  }

  @Test
  @Order(1)
  void changesNothingUnlessTokenIsRightAndRecordIsConfirmed() {
    String before = node.shell("pcctl cluster history; pcctl secret ls");

    CommandResult wrongToken = setDomain("wrong", DOMAIN + " --overwrite");
    CommandResult unconfirmed = setDomain(TOKEN, DOMAIN);
    CommandResult preview = setDomain(TOKEN, DOMAIN + " --address public --dry-run");

    assertFalse(wrongToken.ok());
    assertTrue(wrongToken.err().matches("(?s).*rejected the token.*nothing was changed.*"));
    assertFalse(unconfirmed.ok());
    assertTrue(unconfirmed.err().contains("add --overwrite"));
    assertTrue(preview.out().contains("these admin tools: the Traefik dashboard"));
    assertEquals(before, node.shell("pcctl cluster history; pcctl secret ls"));
    assertEquals(List.of(DuckDnsStandIn.FIRST_ADDRESS), duckDns.dns().addresses(DOMAIN));
    assertEquals(Set.of("of-the-user"), duckDns.dns().txtRecords(DOMAIN));
  }

  @Test
  @Order(2)
  void servesNameAndSubdomainsAtAddressOfNode() {
    assertTrue(setDomain(TOKEN, DOMAIN + " --overwrite").ok());
    deploy("first", "app." + DOMAIN);
    deploy("second", DOMAIN);

    for (String host : List.of("app." + DOMAIN, DOMAIN)) {
      Await.until(
          TIMEOUT,
          host + " to have a trusted certificate",
          () -> node.run("curl", "-sfm5", "--cacert", "/root/root.pem", "https://" + host).ok());
    }
    assertEquals(List.of(node.address()), duckDns.dns().addresses(DOMAIN));
    assertFalse(node.shell("pcctl cluster show; journalctl").contains(TOKEN));
    assertTrue(cluster.pcctl("cluster", "domain", DOMAIN, "--yes").startsWith("No changes"));
  }

  /** A router with rebind protection answers like a name server without the record. */
  @Test
  @Order(3)
  void doctorNamesWhatToAllowInRouter() {
    duckDns.set("A", "0.0.0.0");

    Await.until(
        TIMEOUT,
        "the warning",
        () ->
            node.run("pcctl", "cluster", "doctor")
                .out()
                .contains("add " + DOMAIN + " to the exceptions"));
  }

  @Test
  @Order(4)
  void setsUpOwnDomainAndAsksBeforeItOverwritesRecord() {
    KnotServer knot = KnotServer.start(cluster.lab(), "192.0.2.9");
    knot.removeWildcard();
    knot.setAddress("old.home.lab.test", "192.0.2.9");
    deploy("first", "old.home.lab.test");
    deploy("second", "new.home.lab.test");
    String arguments = "home.lab.test --provider rfc2136 --key acme --server " + knot.address();

    assertTrue(setDomain("d3Jvbmc=", arguments).err().contains("nothing was changed"));
    assertTrue(setDomain(KnotServer.SECRET, arguments).err().contains("of old.home.lab.test;"));
    assertEquals(List.of("192.0.2.9"), knot.addresses("old.home.lab.test"));
    assertTrue(setDomain(KnotServer.SECRET, arguments + " --overwrite").ok());

    for (String name : List.of("old.home.lab.test", "new.home.lab.test")) {
      Await.until(
          TIMEOUT, name + " to change", () -> knot.addresses(name).equals(List.of(node.address())));
    }
  }

  private void deploy(String name, String host) {
    cluster.pcctl(
        "app",
        "deploy",
        LabIngress.PODINFO,
        "--name",
        name,
        "--port=9898",
        "--domain",
        host,
        "--yes");
  }

  private CommandResult setDomain(String token, String arguments) {
    String command = "pcctl cluster domain --token-stdin --email me@lab.test --yes " + arguments;
    CommandResult result = node.runWithin(TIMEOUT, "sh", "-c", "echo " + token + " | " + command);
    System.out.println(command + ":\n" + result.out() + result.err());
    return result;
  }
}
