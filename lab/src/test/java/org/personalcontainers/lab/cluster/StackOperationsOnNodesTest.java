package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.RetryingCli;

/** Tests ps, scale, restart, show, history and rollback on a real swarm. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StackOperationsOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String FILE =
      """
      services:
        web:
          image: lab/busybox:1
          command: [/usr/bin/busybox, sleep, '${SECONDS_TO_SLEEP}']
          stop_grace_period: 1s
          deploy: {replicas: 2, update_config: {monitor: 1s}}
        db:
          image: lab/busybox:1
          command: [/usr/bin/busybox, sleep, '9999']
          environment: {PASSWORD: '${DB_PASSWORD}'}
          stop_grace_period: 1s
      """;

  private RealNode pi1;

  @BeforeAll
  void bootstrap(RealLab lab) {
    LabBootstrapper bootstrapper = new LabBootstrapper(lab);
    bootstrapper.writeJoinFiles();
    bootstrapper.bootstrap();
    pi1 = lab.node("pi1");
    pi1.shell(StacksOnNodesTest.IMPORT_IMAGE);
    pi1.shell("cat > /tmp/shop.yml <<'END'\n" + FILE + "END\n");
  }

  private String pcctl(String arguments) {
    CommandResult result = RetryingCli.run(pi1, "sh", "-c", "pcctl " + arguments);
    assertTrue(result.ok(), result.toString());
    return result.out();
  }

  private String deploy(int seconds) {
    return pcctl(
        "stack deploy /tmp/shop.yml --set DB_PASSWORD=hunter2 --set SECONDS_TO_SLEEP=" + seconds);
  }

  /** Returns the container IDs once exactly this many tasks of the service run. */
  private List<String> awaitContainers(String service, int count) {
    Await.until(
        TIMEOUT, count + " containers of " + service, () -> containers(service).size() == count);
    return containers(service);
  }

  private List<String> containers(String service) {
    return pi1.output("docker", "ps", "-q", "--filter", "name=shop_" + service)
        .lines()
        .sorted()
        .toList();
  }

  private void awaitOutput(String arguments, String regex) {
    Await.until(
        TIMEOUT,
        "pcctl " + arguments + " to print " + regex,
        () -> Pattern.compile(regex).matcher(pcctl(arguments)).find());
  }

  @Test
  void scalesRestartsRestoresAndRollsBack() {
    deploy(7777);
    awaitOutput("stack ps shop", "shop_web\\.2 +\\w{12} +pi1 +Running +\\d+[sm]");
    List<String> db = awaitContainers("db", 1);
    List<String> web = awaitContainers("web", 2);

    pcctl("stack scale shop web=3");
    List<String> scaled = awaitContainers("web", 3);
    assertTrue(scaled.containsAll(web), "scaling must not replace containers");

    pcctl("stack restart shop web");
    assertTrue(
        Collections.disjoint(scaled, awaitContainers("web", 3)), "restart replaces all containers");
    String shown = pcctl("stack show shop");
    assertTrue(shown.contains("DB_PASSWORD=***") && shown.contains("web has replicas: 3"), shown);

    deploy(8888);
    awaitContainers("web", 2);
    pi1.output("docker", "service", "scale", "--detach", "shop_web=0");
    awaitOutput("stack ls", "shop +Modified .*web was scaled from 2 to 0");
    deploy(8888);
    awaitContainers("web", 2);
    awaitOutput("stack ls", "shop +Running");

    pcctl("stack rollback shop --to 1");
    String service = pi1.output("docker", "service", "inspect", "-f", "{{json .Spec}}", "shop_web");
    assertTrue(service.contains("\"7777\""), service);
    awaitOutput("stack history shop", "Running +rollback to 1 +lab/busybox:1");
    assertEquals(db, containers("db"), "no command concerned this service");
  }
}
