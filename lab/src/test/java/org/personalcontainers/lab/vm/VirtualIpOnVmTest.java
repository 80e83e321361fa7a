package org.personalcontainers.lab.vm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.cluster.LabStack;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Tests the default endpoint mode of real nodes, which needs a kernel with IPVS. */
@RealNodes(value = 1, vms = "pi1")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VirtualIpOnVmTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  private static final String FILE =
      """
      services:
        db:
          image: postgres:17
          environment: {POSTGRES_HOST_AUTH_METHOD: trust, POSTGRES_INITDB_ARGS: --no-sync}
        app:
          image: postgres:17
          entrypoint: [sleep, 1d]
          stop_signal: SIGKILL
      """;

  /** Sets IPVS's timeout for idle connections to 75 s, with the option IP_VS_SO_SET_TIMEOUT. */
  private static final String SHORTEN_TIMEOUT =
      """
      for namespace in /run/docker/netns/lb_*; do
        nsenter --net=$namespace python3 -c 'import socket, struct
      socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_RAW).setsockopt(0, 1162, struct.pack("iii", 75, 0, 0))'
      done
      """;

  private RealNode vm;
  private LabStack stack;

  @BeforeAll
  void deploy(RealLab lab) {
    vm = lab.node("pi1");
    LabStack.loadImages(lab, "postgres:17");
    CatalogueCluster.bootstrap(lab);
    stack = new LabStack(lab, "shop");
    stack.deploy(FILE);
  }

  private String virtualIp() {
    String format = "{{range .Endpoint.VirtualIPs}}{{.Addr}}{{end}}";
    String address = vm.output("docker", "service", "inspect", "-f", format, "shop_db");
    assertTrue(address.matches("[0-9.]+/[0-9]+"), address);
    return address.replaceFirst("/.*", "");
  }

  /** The client sends no keepalives itself, like most drivers. */
  private CommandResult psql(String connection, String... commands) {
    return vm.runWithin(
        TIMEOUT,
        "sh",
        "-c",
        "printf '%s\\n' \"$2\" | docker exec -i $0 timeout 200 psql -At -v ON_ERROR_STOP=1 \"$1\"",
        stack.container(vm, "app"),
        "user=postgres keepalives=0 connect_timeout=30 " + connection,
        String.join("\n", commands));
  }

  @Test
  void idleConnectionSurvives() {
    virtualIp();
    vm.output("sh", "-ec", SHORTEN_TIMEOUT);
    String idle = "\\! sleep 130";

    var linuxDefault =
        CompletableFuture.supplyAsync(
            () -> psql("host=db", "set tcp_keepalives_idle = 7200;", idle, "select 1;"));
    CommandResult ourDefault = psql("host=db", idle, "select 1;");

    assertEquals("1", ourDefault.text(), ourDefault.err());
    assertFalse(
        linuxDefault.join().ok(), "IPVS has not forgotten the connection without keepalives");
  }

  @Test
  void addressThatWasResolvedOnceReachesTheNextTask() {
    String address = virtualIp();
    String lookup =
        vm.output("docker", "exec", stack.container(vm, "app"), "nslookup", "-type=a", "db.");
    assertTrue(lookup.endsWith(" " + address), lookup);
    String before = stack.container(vm, "db");

    vm.output("docker", "kill", before);

    Await.until(TIMEOUT, "the new task", () -> psql("hostaddr=" + address, "select 1;").ok());
    assertNotEquals(before, stack.container(vm, "db"));
  }
}
