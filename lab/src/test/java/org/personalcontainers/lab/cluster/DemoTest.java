package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Follows the instructions that "./pcctl lab up --demo" prints. CI runs that command, and then this
 * test in its lab.
 */
@RealNodes(3)
class DemoTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final String TITLE = "written before the power cut";

  @Test
  void servesEarlierRowAtTheFloatingAddressAfterTheDatabaseLosesPower(RealLab lab) {
    DemoApp demo = new DemoApp(lab);
    if (System.getProperty("lab") == null) {
      LabBootstrapper bootstrapper = new LabBootstrapper(lab);
      bootstrapper.writeJoinFiles();
      bootstrapper.bootstrap();
      demo.deploy(System.out::println);
    }
    String categories = demo.curlCommand(demo.adminPassword(), "categories");
    RealNode holder = new BlockStoreProbe(lab).mountedOn(DemoApp.VOLUME).getFirst();
    holder.shell(categories + " --json '{\"title\": \"" + TITLE + "\"}'");

    lab.kill(List.of(holder.name()));
    long start = System.nanoTime();

    RealNode client = LabStack.runningNodes(lab).getFirst();
    Await.until(
        TIMEOUT,
        POLL_INTERVAL,
        "Miniflux to respond",
        () -> client.run("sh", "-c", categories + " -m 3").ok());
    System.out.println(
        "Miniflux was back after "
            + Duration.ofNanos(System.nanoTime() - start).toSeconds()
            + " s");
    String rows = client.shell(categories);
    assertTrue(rows.contains(TITLE), rows);
    RealNode database = new BlockStoreProbe(lab).mountedOn(DemoApp.VOLUME).getFirst();
    String container = new LabStack(lab, "miniflux").container(database, "db");
    System.out.println(database.shell("docker logs " + container + " 2>&1"));
    assertEquals(
        "syncfs",
        database.output(
            "docker",
            "exec",
            container,
            "psql",
            "-U",
            "miniflux",
            "-Atc",
            "show recovery_init_sync_method"));
  }
}
