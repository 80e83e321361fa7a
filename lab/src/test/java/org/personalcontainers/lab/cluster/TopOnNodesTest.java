package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.core.api.monitoring.ClusterUsage;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Runs a busy container on one node, and reads its usage and its name on the others. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /** The shell holds 30 MB in a variable. */
  private static final String DEPLOY =
      """
      pcctl stack deploy -c - busy <<'END'
      services:
        loop:
          image: lab/busybox:1
          command:
            - /usr/bin/busybox
            - sh
            - -c
            - data=$$(/usr/bin/busybox seq 4000000); while true; do true; done
          stop_grace_period: 1s
          deploy: {placement: {constraints: [node.hostname == pi3]}}
      END
      """;

  private List<RealNode> nodes = List.of();

  @BeforeAll
  void deployBusyService(RealLab lab) {
    nodes = lab.nodes();
    CatalogueCluster.bootstrap(lab);
    nodes.forEach(node -> node.shell(StacksOnNodesTest.IMPORT_IMAGE));
    CommandResult deployed = RetryingCli.run(lab.node("pi1"), "sh", "-c", DEPLOY);
    assertTrue(deployed.ok(), deployed.toString());
  }

  @Test
  void showsCpuAndMemoryOfContainerOnAnotherNode() {
    RealNode pi1 = nodes.getFirst();
    Await.until(
        TIMEOUT,
        "the busy service to use CPU and memory",
        () ->
            top(pi1).services().stream()
                .anyMatch(service ->
                    service.cpuMillicores() > 100 && service.memoryUsedBytes() > 25 << 20));
    assertEquals(List.of(new NodeName("pi3")), top(pi1).services().getFirst().nodes());
    Await.until(
        TIMEOUT,
        "a table row with CPU, memory and disk for each node",
        () ->
            pi1.output("pcctl", "top")
                    .lines()
                    .filter(line -> line.matches("pi\\d +\\d+%( +[\\d./]+ GiB){2} .*"))
                    .count()
                == 3);
  }

  private static ClusterUsage top(RealNode node) {
    String json = node.output("pcctl", "top", "--output", "json");
    return JsonCodec.of(ClusterUsage.class).read(json.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void everyManagerRecordsHistory() {
    for (RealNode manager : nodes) {
      for (String subject : List.of("nodes/pi3", "services/busy_loop")) {
        Await.until(
            TIMEOUT,
            manager + " to have a history of " + subject,
            () ->
                manager
                    .run(
                        "curl",
                        "-s",
                        "--unix-socket",
                        "/run/personal-containers/manager.sock",
                        "http://localhost/v1/usage/" + subject)
                    .out()
                    .contains("cpuMillicores"));
      }
    }
  }

  @Test
  void installedBashScriptCompletesServiceName() {
    String complete =
        ". /usr/share/bash-completion/completions/pcctl; COMP_LINE='pcctl stack logs busy l';"
            + " COMP_POINT=${#COMP_LINE}; _pcctl pcctl l; echo $COMPREPLY";
    Await.until(
        TIMEOUT,
        "bash to complete the service name",
        () -> nodes.getFirst().run("bash", "-c", complete).out().strip().equals("loop"));
  }
}
