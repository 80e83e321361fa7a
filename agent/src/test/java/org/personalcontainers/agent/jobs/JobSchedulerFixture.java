package org.personalcontainers.agent.jobs;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import org.personalcontainers.core.json.StepPayload;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.HostStep;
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
import org.personalcontainers.transport.disk.DurableFile;

/** A single-threaded fixture. The test decides when each job runs and what it returns. */
class JobSchedulerFixture {
  static final NodeName PI1 = new NodeName("pi1");
  static final Fence FENCE = new Fence(1, 2, 3);
  static final StepResult DONE = new StepResult.Done();
  static final StepResult RETRY = new StepResult.Retry("busy");

  Duration now = Duration.ofHours(1);
  final MonotonicClock clock = () -> now;
  final PauseDetector pauseDetector = new PauseDetector(clock);
  final Deque<Runnable> tasks = new ArrayDeque<>();
  final List<NodeStep> executed = new ArrayList<>();
  final List<String> events = new ArrayList<>();
  StepResult outcome = DONE;
  final FileFenceStore fenceStore =
      FileFenceStore.open(new DurableFile(Path.of("/state/fence.json"), new CrashingStorage()));
  final JobScheduler jobs =
      new LockingJobScheduler(
          fenceStore, this::execute, clock, pauseDetector, tasks::add, new RecordingListener());

  final class RecordingListener implements LockingJobScheduler.Listener {
    @Override
    public void started(JobScheduler.JobRequest request) {
      events.add("started " + request);
    }

    @Override
    public void finished(JobScheduler.JobRequest request, StepResult result, Duration duration) {
      events.add("finished " + result);
    }
  }

  StepResult execute(NodeStep step, StepPayload payload) {
    executed.add(step);
    return outcome;
  }

  JobWaiter submit(Fence fence, NodeStep step) {
    return jobs.submit(new JobScheduler.JobRequest(now, fence, step, StepPayload.NONE));
  }

  JobWaiter submit(NodeStep step) {
    return submit(FENCE, step);
  }

  void runNextJob() {
    tasks.remove().run();
  }

  void advance(Duration time) {
    Duration deadline = now.plus(time);
    while (now.compareTo(deadline) < 0) {
      now = now.plusMillis(100);
      pauseDetector.tick();
    }
  }

  static NodeStep hosts() {
    return new HostStep.WriteHosts(PI1, new TreeMap<>());
  }

  static NodeStep brick(int number) {
    return new StorageStep.CreateBrick(
        PI1,
        new VolumeName("docker"),
        new BrickLocation(
            PI1, new HostPath("/gluster/volumes/docker"), number, new BrickId("b" + number)));
  }

  static NodeStep mount(String volume) {
    return new MountStep.MountVolume(
        PI1,
        new VolumeName(volume),
        new HostPath("/opt/docker"),
        new MountStatus.Source.Directory(new HostPath("/data")),
        List.of());
  }

  static String problem(JobWaiter waiter) {
    return assertInstanceOf(StepResult.Retry.class, waiter.poll().orElseThrow()).problem();
  }
}
