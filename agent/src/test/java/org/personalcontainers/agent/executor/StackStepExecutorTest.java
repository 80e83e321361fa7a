package org.personalcontainers.agent.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.port.DockerDaemon;
import org.personalcontainers.core.port.HostSystem;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.SwarmStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.MountStatus;

/** Only the compose file that the step identifies is deployed, and only in the step's swarm. */
class StackStepExecutorTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final SwarmId SWARM = new SwarmId("swarm");
  private static final StackName BLOG = new StackName("blog");
  private static final RenderedStack STACK = rendered("blog:1");
  private static final SwarmStep.DeployStack DEPLOY =
      new SwarmStep.DeployStack(PI1, SWARM, BLOG, STACK.content());
  private static final SwarmStep.RemoveStack REMOVE = new SwarmStep.RemoveStack(PI1, SWARM, BLOG);

  private final List<String> calls = new ArrayList<>();
  private final TreeMap<HostPath, MountStatus> mounts = new TreeMap<>();
  private DaemonResult dockerResult = new DaemonResult.Done();
  private DaemonResult hostResult = new DaemonResult.Done();
  private SwarmStatus cluster =
      new SwarmStatus(SWARM, 1, Duration.ofSeconds(5), 1, new TreeMap<>(), new TreeMap<>());

  private static RenderedStack rendered(String image) {
    return fromCompose("services:\n  web:\n    image: \"" + image + "\"\n");
  }

  private static RenderedStack fromCompose(String compose) {
    return new RenderedStack(compose, new TreeMap<>(), new TreeMap<>());
  }

  private StackStepExecutor executor(Optional<RenderedStack> payload) {
    Object docker =
        Proxy.newProxyInstance(
            DockerDaemon.class.getClassLoader(),
            new Class<?>[] {DockerDaemon.class},
            (self, method, arguments) ->
                switch (method.getName()) {
                  case "cluster" -> Fact.known(cluster);
                  case "pinToLocalData" -> {
                    calls.add("pinToLocalData " + arguments[2]);
                    yield Fact.known(arguments[1]);
                  }
                  default -> recordCall(method.getName() + " " + arguments[0]);
                });
    return new StackStepExecutor(
        (DockerDaemon) docker, host(), payload.map(StepPayload::of).orElse(StepPayload.NONE));
  }

  private HostSystem host() {
    Object host =
        Proxy.newProxyInstance(
            HostSystem.class.getClassLoader(),
            new Class<?>[] {HostSystem.class},
            (self, method, arguments) -> {
              if (method.getName().equals("mounts")) {
                return Fact.known(mounts);
              }
              calls.add(method.getName() + " " + arguments[0]);
              return hostResult;
            });
    return (HostSystem) host;
  }

  private DaemonResult recordCall(String call) {
    calls.add(call);
    return dockerResult;
  }

  private void addRunningBlog() {
    cluster = cluster.withStack(BLOG, new StackStatus(new TreeMap<>()));
  }

  @Test
  void deploysStackFromPayload() {
    assertEquals(new StepResult.Done(), executor(Optional.of(STACK)).deploy(DEPLOY));
    assertEquals(List.of("deploy blog"), calls);
  }

  private StepResult deployMounting(String... mounts) {
    RenderedStack stack =
        fromCompose(
            "services: {web: {image: web, volumes: ["
                + String.join(", ", mounts)
                + "]}, db: {image: db, volumes: [data:/data]}}\nvolumes: {data: {}}");
    return executor(Optional.of(stack))
        .deploy(new SwarmStep.DeployStack(PI1, SWARM, BLOG, stack.content()));
  }

  @Test
  void createsBindDirectoriesBeforeDeploying() {
    String longSyntax = "{type: bind, source: /opt/docker/b, target: /b}";
    assertEquals(
        new StepResult.Done(),
        deployMounting("/opt/docker//a/:/a:ro", longSyntax, "\"/with blank:/c\"", "/d"));
    assertEquals(List.of("createDirectories [/opt/docker/a, /opt/docker/b]", "deploy blog"), calls);
  }

  @Test
  void retriesUntilVolumeIsMounted() {
    hostResult = new DaemonResult.Busy("nothing is mounted at /opt/docker");
    assertEquals(
        new StepResult.Retry("nothing is mounted at /opt/docker"),
        deployMounting("/opt/docker/a:/a"));
    assertEquals(List.of("createDirectories [/opt/docker/a]"), calls);
  }

  private List<String> callsWith(MountStatus.Source source) {
    mounts.put(
        new HostPath("/opt/docker"),
        new MountStatus(source, MountStatus.Health.RESPONSIVE, MountStatus.Tree.COMPLETE));
    calls.clear();
    deployMounting("/opt/docker/a:/a");
    return List.copyOf(calls);
  }

  @Test
  void pinsServiceOnlyOnUnreplicatedVolume() {
    String created = "createDirectories [/opt/docker/a]";
    MountStatus.Source shared = new MountStatus.Source.Volume(new VolumeName("docker"));
    MountStatus.Source local =
        new MountStatus.Source.Directory(new HostPath("/gluster/volumes/docker/brick.1"));
    assertEquals(List.of(created, "pinToLocalData [web]", "deploy blog"), callsWith(local));
    assertEquals(List.of(created, "deploy blog"), callsWith(shared));
  }

  @Test
  void retriesWithoutPayload() {
    assertInstanceOf(StepResult.Retry.class, executor(Optional.empty()).deploy(DEPLOY));
    assertTrue(calls.isEmpty());
  }

  @Test
  void rejectsPayloadWithOtherHash() {
    assertInstanceOf(
        StepResult.Stale.class, executor(Optional.of(rendered("blog:2"))).deploy(DEPLOY));
    assertTrue(calls.isEmpty());
  }

  @Test
  void doesNothingInAnotherSwarm() {
    addRunningBlog();
    SwarmId other = new SwarmId("other");
    assertInstanceOf(
        StepResult.Stale.class,
        executor(Optional.of(STACK))
            .deploy(new SwarmStep.DeployStack(PI1, other, BLOG, STACK.content())));
    assertInstanceOf(
        StepResult.Stale.class,
        executor(Optional.empty()).remove(new SwarmStep.RemoveStack(PI1, other, BLOG)));
    assertTrue(calls.isEmpty());
  }

  private StepResult.Blocked deployRejected() {
    dockerResult = new DaemonResult.Rejected("services.web.x is not allowed");
    return assertInstanceOf(StepResult.Blocked.class, executor(Optional.of(STACK)).deploy(DEPLOY));
  }

  /**
   * The remedy names a file, because with only the stack name pcctl would look for a file or
   * catalogue entry of that name.
   */
  @Test
  void rejectedFileRequiresManualAction() {
    assertEquals(
        new StepResult.Blocked(
            "services.web.x is not allowed",
            "fix the compose file and run: pcctl stack deploy FILE --name blog"),
        deployRejected());
  }

  @Test
  void suggestsRollbackWhenOtherRevisionRuns() {
    TreeMap<ServiceName, ServiceStatus> services = new TreeMap<>();
    Optional<ContentHash> previous = Optional.of(new ContentHash("5".repeat(64)));
    services.put(
        new ServiceName("web"),
        ServiceStatus.builder("blog:0").content(previous).version(7).build());
    cluster = cluster.withStack(BLOG, new StackStatus(services));
    assertEquals(
        "fix the compose file and run: pcctl stack deploy FILE --name blog; to roll back instead,"
            + " run: pcctl stack rollback blog",
        deployRejected().remedy());
  }

  @Test
  void removingMissingStackSucceeds() {
    assertEquals(new StepResult.Done(), executor(Optional.empty()).remove(REMOVE));
    assertTrue(calls.isEmpty());
  }

  @Test
  void removesExistingStack() {
    addRunningBlog();
    assertEquals(new StepResult.Done(), executor(Optional.empty()).remove(REMOVE));
    assertEquals(List.of("remove blog"), calls);
  }

  @Test
  void retriesRemovalWhileStacksAreUnknown() {
    cluster = cluster.withStacks(Fact.unknown("timed out"));
    assertInstanceOf(StepResult.Retry.class, executor(Optional.empty()).remove(REMOVE));
    assertTrue(calls.isEmpty());
  }
}
