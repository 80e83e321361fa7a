package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Acts as a user and with a token from a laptop, and checks that all managers revoke access. */
@RealNodes(value = 3, plainHosts = "laptop")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UsersOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** A follower waits 2 s before it rejects a credential. */
  private static final Duration REVOCATION_TIMEOUT = Duration.ofSeconds(10);

  private List<RealNode> managers = List.of();
  private RealNode pi1;
  private RealNode laptop;

  @BeforeAll
  void bootstrap(RealLab lab) throws IOException {
    managers = List.of(lab.node("pi1"), lab.node("pi2"), lab.node("pi3"));
    pi1 = managers.getFirst();
    laptop = lab.node("laptop");
    LabBootstrapper bootstrapper = LabBootstrapper.of(lab, "home", "pi1", "pi2", "pi3");
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    pi1.outputWithin(TIMEOUT, "pcctl", "cluster", "bootstrap", "--yes");
    for (RealNode manager : managers) {
      Await.until(
          TIMEOUT, manager + " to serve the API", () -> manager.run("pcctl", "node", "ls").ok());
    }
    CommandLineOnNodesTest.install(laptop);
  }

  @Test
  void allManagersRejectRemovedUser() throws IOException {
    String code = field("code\\s+(\\S+)", succeed(pi1, "pcctl user add anna --role deployer"));
    succeed(
        laptop,
        "echo %s | pcctl context add home https://%s:7670"
            .formatted(code, managers.getLast().address()));
    succeed(laptop, "pcctl secret set from-laptop --random --yes");
    CommandResult forbidden = RetryingCli.run(laptop, "pcctl", "user", "ls");
    assertTrue(forbidden.err().contains("requires the admin role"), forbidden.toString());
    String events = succeed(pi1, "pcctl events --output json");
    assertTrue(events.contains("\"origin\": \"" + laptop.address() + "\""), events);

    TlsIdentity anna =
        TlsIdentity.fromPem(laptop.shell("cat ~root/.config/pcctl/contexts/home/identity.pem"));
    assertRevokedBy("pcctl user rm anna --yes", anna, Map.of());

    succeed(pi1, "pcctl user add anna --role admin");
    CommandResult revoked = laptop.run("pcctl", "node", "ls");
    assertTrue(revoked.err().contains("has been revoked"), revoked.toString());
  }

  @Test
  void allManagersRejectRemovedToken() {
    succeed(pi1, "pcctl user add ci --role deployer");
    String output = succeed(pi1, "pcctl token create --user ci");
    String exports = linesOf(output, "export ");
    succeed(laptop, exports + "pcctl secret set from-ci --random --yes");
    String whoami =
        succeed(managers.getLast(), exports + linesOf(output, "echo ") + linesOf(output, "curl "));
    assertTrue(whoami.contains("\"name\":\"ci\""), whoami);

    assertRevokedBy(
        "pcctl token rm --yes " + field("id\\s+(\\S+)", output),
        TlsIdentity.selfSigned("ci"),
        Map.of("Authorization", "Bearer " + field("PCCTL_TOKEN=(\\S+)", output)));
  }

  /** Uses one connection to each manager, which is opened before the removal. */
  private void assertRevokedBy(String command, TlsIdentity identity, Map<String, String> headers) {
    List<BoundedHttpClient> clients =
        managers.stream()
            .map(manager ->
                BoundedHttpClient.tls(
                    new InetSocketAddress(manager.address(), 7670),
                    () -> ClusterTls.of(identity),
                    new ExpectedPeer.AnyKey()))
            .toList();
    try {
      clients.forEach(client -> assertEquals(200, whoami(client, headers)));
      succeed(pi1, command);
      Await.until(
          REVOCATION_TIMEOUT,
          "all managers to return 401",
          () -> clients.stream().allMatch(client -> whoami(client, headers) == 401));
    } finally {
      clients.forEach(BoundedHttpClient::close);
    }
  }

  /** Each manager serves this endpoint itself. */
  private static int whoami(BoundedHttpClient client, Map<String, String> headers) {
    try {
      return client.call("GET", "/v1/whoami", headers, new byte[0], TIMEOUT).status();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String succeed(RealNode node, String script) {
    CommandResult result = RetryingCli.run(node, "sh", "-c", script);
    assertTrue(result.ok(), result.toString());
    return result.out();
  }

  private static String field(String pattern, String output) {
    Matcher matcher = Pattern.compile(pattern).matcher(output);
    assertTrue(matcher.find(), output);
    return matcher.group(1);
  }

  private static String linesOf(String output, String prefix) {
    return output
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith(prefix))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
