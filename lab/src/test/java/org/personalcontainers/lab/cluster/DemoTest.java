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
    // Maven has just built the project on the nodes' processors, which can stall the app.
    awaitResponse(lab.nodes().getFirst(), categories);
    RealNode holder = new BlockStoreProbe(lab).mountedOn(DemoApp.VOLUME).getFirst();
    send(holder, categories + " --json '{\"title\": \"" + TITLE + "\"}'");

    lab.kill(List.of(holder.name()));
    long start = System.nanoTime();

    RealNode client = LabStack.runningNodes(lab).getFirst();
    awaitResponse(client, categories);
    System.out.println(
        "Miniflux was back after "
            + Duration.ofNanos(System.nanoTime() - start).toSeconds()
            + " s");
    String rows = send(client, categories);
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

  private static void awaitResponse(RealNode client, String curl) {
    Await.until(
        TIMEOUT,
        POLL_INTERVAL,
        "Miniflux to respond",
        () -> client.run("sh", "-c", curl + " -m 3").ok());
  }

  /** Sends the request once, because a write that timed out may have been applied. */
  private static String send(RealNode client, String curl) {
    return client.outputWithin(TIMEOUT, "sh", "-c", curl + " -m " + TIMEOUT.toSeconds());
  }
}
