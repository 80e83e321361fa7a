package org.personalcontainers.lab.sim.world;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.value.NodeName;

/** Decides how the background jobs that start from now on behave. */
public final class JobFaults {
  private Predicate<BackgroundJob> hanging = _ -> false;
  private Predicate<BackgroundJob> slow = _ -> false;
  private long slowMillis;
  private Consumer<NodeName> reboot = _ -> {};

  /** These jobs never end, and show no activity. */
  public void hang(Predicate<BackgroundJob> jobs) {
    hanging = jobs;
  }

  /** These jobs keep working for the given time. */
  public void slowDown(Predicate<BackgroundJob> jobs, Duration time) {
    slow = jobs;
    slowMillis = time.toMillis();
  }

  /** Sets what reboots a machine, because its agent and its manager are not part of the world. */
  public void onReboot(Consumer<NodeName> action) {
    reboot = action;
  }

  boolean hangs(BackgroundJob job) {
    return hanging.test(job);
  }

  long delayMillis(BackgroundJob job) {
    return slow.test(job) ? slowMillis : 0;
  }

  void reboot(NodeName node) {
    reboot.accept(node);
  }
}
