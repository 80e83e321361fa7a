package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.personalcontainers.core.api.storage.VolumeList;
import org.personalcontainers.core.api.workload.StackList;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/**
 * Takes the catalogue's apps through a power cut, a backup, their deletion and a restore. All apps
 * start on one node, so that they share the power cut. If an app fails, the others continue.
 */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CatalogueAppsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);
  private static final Duration SHORT_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

  /** The apps that can continue with the next phase. */
  private final Set<CatalogueApp> remaining =
      new ConcurrentSkipListSet<>(List.of(CatalogueApp.values()));

  /** They are read once, so they must still work after the restore. */
  private final Map<CatalogueApp, String> passwords = new ConcurrentHashMap<>();

  private RealLab lab;
  private BackupCluster cluster;
  private RealNode victim;

  /** All apps share the deadline of a phase. */
  private Instant deadline = Instant.EPOCH;

  @BeforeAll
  void leaveOneNodeActive(RealLab newLab) {
    lab = newLab;
    victim = lab.node("pi3");
    LabStack.loadImages(lab, remaining.stream().map(app -> app.image).toArray(String[]::new));
    cluster = new BackupCluster(lab);
    cluster.pcctl("backup init " + cluster.login());
    cluster.disableSchedule();
    others().forEach(node -> cluster.pcctl("node drain " + node + " --yes"));
  }

  @ParameterizedTest
  @EnumSource
  @Order(1)
  void deploys(CatalogueApp app) {
    require(
        app,
        "deploy",
        () -> cluster.pcctl("stack deploy " + app + " --yes --no-wait " + app.options()));
    deadline = Instant.now().plus(TIMEOUT);
  }

  @ParameterizedTest
  @EnumSource
  @Order(2)
  void starts(CatalogueApp app) {
    require(app, "start", () -> retry(() -> requireRunning(app)));
  }

  @Test
  @Order(3)
  void appsStayWhenOtherNodesAreActivated() {
    others().forEach(node -> cluster.pcctl("node activate " + node + " --yes"));
    ClusterHealthCheck.await(lab, TIMEOUT);
    deadline = Instant.now().plus(SHORT_TIMEOUT);

    String list = "docker ps --format '{{.Names}}' | sed '/^core_/d'";
    others().forEach(node -> assertEquals("", node.shell(list)));
  }

  @ParameterizedTest
  @EnumSource
  @Order(4)
  void refusesAnonymousUsers(CatalogueApp app) {
    check(app, "refuse", () -> retry(() -> call(app, "refuse")));
  }

  /** Nothing is synced. Only an app with a documented loss window gets time to save its data. */
  @Test
  @Order(5)
  void createsDataAndCutsPower() {
    Duration longest =
        remaining.stream().map(CatalogueApp::lossWindow).max(Duration::compareTo).orElseThrow();
    try {
      Parallel.forEach(
          List.copyOf(remaining),
          app -> {
            Await.elapse(longest.minus(app.lossWindow()));
            require(app, "create", () -> call(app, "create apple"));
            Await.elapse(app.lossWindow());
          });
    } finally {
      lab.kill(List.of(victim.name()));
      System.out.println(Instant.now() + " " + victim + " is off");
      deadline = Instant.now().plus(TIMEOUT);
    }
  }

  @ParameterizedTest
  @EnumSource
  @Order(6)
  void hasItsDataWhileItsNodeIsOff(CatalogueApp app) {
    assertFalse(victim.isRunning());
    check(app, "read after the power cut", () -> retry(() -> call(app, "verify apple")));
  }

  @ParameterizedTest
  @EnumSource
  @Order(7)
  void acceptsDataWhileItsNodeIsOff(CatalogueApp app) {
    require(app, "create after the power cut", () -> call(app, "create_later pear"));
  }

  @Test
  @Order(8)
  void nodeReturns() {
    assumeFalse(victim.isRunning());
    lab.boot(victim.name(), BrickDiskState.ATTACHED);
    ClusterHealthCheck.await(lab, TIMEOUT);
    new BlockStoreProbe(lab).awaitHealed();
  }

  @ParameterizedTest
  @EnumSource
  @Order(9)
  void isBackedUp(CatalogueApp app) {
    require(app, "back up", () -> cluster.pcctl("backup run " + app));
  }

  @Test
  @Order(10)
  void deletesAndRestoresStacks() {
    // Restores are queued, but one stack can be deleted or start while another one is restored.
    Semaphore slots = new Semaphore(3);
    Parallel.forEach(
        List.copyOf(remaining),
        app -> {
          slots.acquireUninterruptibly();
          try {
            require(app, "delete", () -> delete(app));
            require(app, "restore", () -> cluster.pcctl("backup restore " + app + " --yes"));
          } finally {
            slots.release();
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  @Order(11)
  void hasItsDataAndPasswordAfterRestore(CatalogueApp app) {
    deadline = Instant.now().plus(SHORT_TIMEOUT);
    check(
        app,
        "read after the restore",
        () -> {
          retry(() -> call(app, "verify_later pear"));
          call(app, "verify apple");
          call(app, "refuse");
        });
  }

  private Stream<RealNode> others() {
    return Stream.of("pi1", "pi2").map(lab::node);
  }

  private void requireRunning(CatalogueApp app) {
    if (new MaintainedCluster(lab)
        .read("/v1/stacks", StackList.class).stream()
            .flatMap(list -> list.stacks().stream())
            .filter(stack -> stack.name().value().equals(app.toString()))
            .noneMatch(stack -> stack.state() == StackList.State.RUNNING)) {
      throw new LabException(app + " is not running");
    }
  }

  private void delete(CatalogueApp app) {
    cluster.pcctl("stack rm " + app + " --volumes --yes");
    cluster.first().shell("rm -rf /opt/docker/services/" + app);
    Await.until(
        SHORT_TIMEOUT,
        POLL_INTERVAL,
        "the volumes of " + app + " to be deleted",
        () ->
            cluster.read(VolumeList.class, "volume ls").named().stream()
                .noneMatch(volume -> volume.name().startsWith(app + "_")));
  }

  private String password(CatalogueApp app) {
    return LabStack.pcctl(lab, "stack password " + app)
        .lines()
        .filter(line -> line.startsWith("ADMIN_PASSWORD "))
        .map(line -> line.substring(line.indexOf(' ')).strip())
        .findFirst()
        .orElseThrow();
  }

  private void call(CatalogueApp app, String function) {
    String addresses =
        LabStack.runningNodes(lab).stream().map(RealNode::address).collect(Collectors.joining(" "));
    CommandResult result =
        cluster
            .first()
            .runWithin(
                SHORT_TIMEOUT,
                "env",
                "HOST=" + app.host(),
                "PASSWORD=" + passwords.computeIfAbsent(app, this::password),
                "IMAGE=" + app.image,
                "ADDRESSES=" + addresses,
                "sh",
                "-c",
                app.script(function));
    if (!result.ok()) {
      throw new LabException(app + ": " + function + " failed: " + result.out() + result.err());
    }
  }

  /** Repeats the action until the deadline, and then throws its error. */
  private void retry(Runnable action) {
    while (true) {
      try {
        action.run();
        return;
      } catch (LabException e) {
        if (Instant.now().isAfter(deadline)) {
          throw e;
        }
        Await.elapse(POLL_INTERVAL);
      }
    }
  }

  /** Runs a step, and prints the app's tasks and logs if it fails. */
  private void check(CatalogueApp app, String step, Runnable action) {
    assumeTrue(remaining.contains(app), "an earlier step failed");
    try {
      action.run();
      System.out.println(Instant.now() + " " + app + ": " + step + ": passed");
    } catch (LabException e) {
      String script = "exec 2>&1; timeout 25 pcctl stack ps $0; timeout 25 pcctl stack logs $0";
      String details = cluster.first().run("sh", "-c", script, app.toString()).out();
      System.out.println(
          Instant.now() + " " + app + ": " + step + ": FAILED: " + e + "\n" + details);
      throw e;
    }
  }

  /**
   * Runs a step that the later ones need. If it fails, removes the app, which could delay others.
   */
  private void require(CatalogueApp app, String step, Runnable action) {
    try {
      check(app, step, action);
    } catch (LabException e) {
      remaining.remove(app);
      cluster.first().run("pcctl", "stack", "rm", app.toString(), "--yes", "--no-wait");
      throw e;
    }
  }
}
