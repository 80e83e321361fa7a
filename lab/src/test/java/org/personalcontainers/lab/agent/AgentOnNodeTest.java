package org.personalcontainers.lab.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.node.AgentJob;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.MountStep;
import org.personalcontainers.core.step.NodeStep;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.step.StorageStep;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickId;
import org.personalcontainers.core.volume.BrickLocation;
import org.personalcontainers.core.volume.MountStatus;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.NoResponseException;

/** Tests the packaged agent under systemd: step execution, crash recovery and memory use. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AgentOnNodeTest {
  private static final NodeName PI1 = new NodeName("pi1");
  private static final VolumeName DOCKER = new VolumeName("docker");
  private static final HostPath MOUNT_POINT = new HostPath("/opt/docker");
  private static final BrickLocation BRICK =
      new BrickLocation(PI1, new HostPath("/gluster/volumes/docker"), 1, new BrickId("of-pi1"));
  private static final MountStatus.Source SOURCE = new MountStatus.Source.Directory(BRICK.path());
  private static final MountStatus HEALTHY_MOUNT =
      new MountStatus(SOURCE, MountStatus.Health.RESPONSIVE, MountStatus.Tree.COMPLETE);
  private static final Fence FENCE = new Fence(1, 7, 2);
  private static final NodeStep SLOW =
      new MountStep.MountVolume(
          PI1,
          new VolumeName("slow"),
          new HostPath("/opt/slow"),
          new MountStatus.Source.Volume(new VolumeName("slow")),
          List.of());
  private static final Fence NEXT = new Fence(1, 8, 2);
  private static final Fence OLDER = new Fence(1, 6, 9);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_KILOBYTES = 110 * 1024;

  private RealNode node;

  @BeforeAll
  void awaitAgent(RealLab lab) {
    node = lab.node("pi1");
    awaitListening();
  }

  private void awaitListening() {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!isListening()) {
      if (System.nanoTime() > deadline) {
        fail(node.run("journalctl", "-u", "personal-containers-agent", "--no-pager").text());
      }
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
    }
  }

  private boolean isListening() {
    try {
      return get("/v1/node").isSuccess();
    } catch (IOException e) {
      return false;
    }
  }

  private BoundedHttpClient client() {
    return BoundedHttpClient.unix(node.hostPath("/run/personal-containers/agent.sock"));
  }

  private ClientResponse get(String path) throws IOException {
    try (BoundedHttpClient client = client()) {
      return client.get(path, TIMEOUT);
    }
  }

  /**
   * Retries like a leader, because an agent that was paused on a busy machine rejects the first
   * request.
   */
  private StepResult dispatchWithRetry(Fence fence, NodeStep step) throws IOException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    StepResult result = dispatch(fence, step, TIMEOUT);
    while (result instanceof StepResult.Retry && System.nanoTime() < deadline) {
      LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
      result = dispatch(fence, step, TIMEOUT);
    }
    return result;
  }

  private StepResult dispatch(Fence fence, NodeStep step, Duration timeout) throws IOException {
    byte[] body =
        AgentMessageCodec.write(
            new org.personalcontainers.core.json.StepRequest.Known(fence, step), StepPayload.NONE);
    try (BoundedHttpClient client = client()) {
      return AgentMessageCodec.readResult(client.call("POST", "/v1/steps", body, timeout).body());
    }
  }

  private ObserveResponse observe(Fence fence) throws IOException {
    String path =
        "/v1/observation?epoch=%d&term=%d&revision=%d"
            .formatted(fence.epoch(), fence.term(), fence.revision());
    return AgentMessageCodec.readObserveResponse(get(path).body());
  }

  private Observation.Reachable observation(Fence fence) throws IOException {
    return assertInstanceOf(Observation.Reachable.class, observe(fence).observation());
  }

  private interface Condition {
    boolean holds() throws IOException;
  }

  /** Treats an unreachable agent as a false condition. */
  private static void eventually(String description, Condition condition) {
    Await.until(
        TIMEOUT,
        description,
        () -> {
          try {
            return condition.holds();
          } catch (IOException e) {
            return false;
          }
        });
  }

  /** On a busy machine, the first check of a mount can time out. */
  private void awaitMount(Fence fence) {
    eventually("the mount to respond", () -> mount(fence).equals(Optional.of(HEALTHY_MOUNT)));
  }

  private Optional<MountStatus> mount(Fence fence) throws IOException {
    return observation(fence).status().mounts().ifKnown().map(mounts -> mounts.get(MOUNT_POINT));
  }

  @Test
  @Order(1)
  void createsLocalVolumeStepByStep() throws IOException {
    List<NodeStep> steps =
        List.of(
            new StorageStep.CreateBrick(PI1, DOCKER, BRICK),
            new MountStep.MountVolume(PI1, DOCKER, MOUNT_POINT, SOURCE, List.of()),
            new MountStep.CreateDirectories(PI1, DOCKER, MOUNT_POINT, VolumeSpec.Layout.STANDARD));
    for (NodeStep step : steps) {
      assertEquals(new StepResult.Done(), dispatchWithRetry(FENCE, step), step.toString());
    }
    awaitMount(FENCE);
    assertEquals(Optional.of(FENCE), observe(FENCE).fence());
    for (NodeStep step : steps) {
      assertEquals(new StepResult.Done(), dispatchWithRetry(FENCE, step), "again: " + step);
    }
    awaitMount(FENCE);
  }

  /** Mounts are systemd units, so they survive the agent. */
  @Test
  @Order(2)
  void keepsFenceAndMountAfterBeingKilled() throws IOException {
    String before = pid();
    node.shell("kill -9 " + before);
    awaitRestarted(before);
    NodeStep step = new StorageStep.CreateBrick(PI1, DOCKER, BRICK);
    assertInstanceOf(StepResult.Stale.class, dispatchWithRetry(OLDER, step));
    assertEquals(Optional.of(FENCE), observe(OLDER).fence());
    awaitMount(OLDER);
  }

  private void awaitRestarted(String before) {
    Await.until(
        TIMEOUT, "systemd to restart the agent", () -> !List.of(before, "0").contains(pid()));
    awaitListening();
  }

  private String pid() {
    return node.output(
        "systemctl", "show", "-p", "MainPID", "--value", "personal-containers-agent");
  }

  /** Waits until the agent has released the memory that it needed for startup. */
  @Test
  @Order(3)
  void staysWithinMemoryLimit() {
    eventually("the agent to use at most 110 MB", () -> kilobytes() <= MAX_KILOBYTES);
  }

  private int kilobytes() {
    String kilobytes = node.shell("awk '/VmRSS/ {print $2}' /proc/" + pid() + "/status");
    System.out.println("agent: " + Integer.parseInt(kilobytes) / 1024 + " MB RSS");
    return Integer.parseInt(kilobytes);
  }

  @Test
  @Order(4)
  void deniesSocketAccessToOtherUsers() {
    assertFalse(
        node.run(
                "setpriv",
                "--reuid=65534",
                "--regid=nogroup",
                "--clear-groups",
                "curl",
                "--silent",
                "--unix-socket",
                "/run/personal-containers/agent.sock",
                "http://agent/v1/node")
            .ok());
  }

  /**
   * A leader dispatches a step and fails, and the next leader dispatches the same step. The mount
   * is slow because it depends on a unit that waits for the stopped volume.
   */
  @Test
  @Order(5)
  void attachesToRunningStepAfterClientDisconnects() throws Exception {
    createStoppedVolume();
    eventually(
        "the step to be running",
        () -> dispatchAndDisconnect(FENCE, SLOW) && !runningJobFences(SLOW).isEmpty());
    assertEquals(List.of(FENCE), runningJobFences(SLOW));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<StepResult> next = threads.submit(() -> dispatchWithRetry(NEXT, SLOW));
      eventually(
          "the agent to accept the next leader's fence",
          () -> observe(FENCE).fence().equals(Optional.of(NEXT)));
      assertFalse(next.isDone());
      node.shell("until gluster --mode=script volume start slow force; do sleep 0.2; done");
      assertEquals(new StepResult.Done(), next.get());
    }
    Await.until(
        TIMEOUT,
        "the result to be logged",
        () -> countInJournal(SLOW.description() + ": done") == 1);
    assertEquals(1, countInJournal("starting: " + SLOW.description()));
    assertEquals(List.of(), runningJobFences(SLOW));
    assertInstanceOf(StepResult.Stale.class, dispatchWithRetry(FENCE, SLOW));
  }

  private void createStoppedVolume() {
    node.shell(
        """
        set -e
        systemctl start glusterd
        until gluster --mode=script pool list >/dev/null 2>&1; do sleep 0.2; done
        mkdir -p /gluster/volumes/slow /etc/systemd/system/opt-slow.mount.d
        gluster --mode=script volume create slow %s:/gluster/volumes/slow/brick.1 force
        cd /etc/systemd/system
        printf '[Service]\\nType=oneshot\\nExecStart=/bin/sh -c "%%s"\\n' > late.service \\
          'until gluster --mode=script volume status slow | grep -q Y; do sleep 0.2; done'
        printf '[Unit]\\nWants=%%s\\nAfter=%%s\\n' late.service late.service > opt-slow.mount.d/late.conf
        """
            .formatted(node.address()));
  }

  /** Disconnects after two seconds. Returns false if the agent has responded by then. */
  private boolean dispatchAndDisconnect(Fence fence, NodeStep step) throws IOException {
    try {
      StepResult ignored = dispatch(fence, step, Duration.ofSeconds(2));
      return false;
    } catch (NoResponseException e) {
      return true;
    }
  }

  /**
   * Returns the fences of the step's running jobs. Observes with the old fence, because an
   * observation also raises the agent's fence.
   */
  private List<Fence> runningJobFences(NodeStep step) throws IOException {
    List<AgentJob> jobs = observation(FENCE).jobs();
    return jobs.stream().filter(job -> job.step().equals(step)).map(AgentJob::fence).toList();
  }

  private int countInJournal(String text) {
    String log =
        node.output("journalctl", "-u", "personal-containers-agent", "-o", "cat", "--no-pager");
    return Math.toIntExact(log.lines().filter(line -> line.contains(text)).count());
  }
}
