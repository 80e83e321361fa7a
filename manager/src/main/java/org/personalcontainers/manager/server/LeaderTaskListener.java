package org.personalcontainers.manager.server;

import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.manager.monitoring.health.HealthListener;

/** Runs a task that can block after each health evaluation on the leader, one run at a time. */
final class LeaderTaskListener implements HealthListener {
  private final Semaphore idle = new Semaphore(1);
  private final Task task;
  private final Consumer<String> log;

  /** Must be level-triggered, because a run can be skipped or fail. */
  interface Task {
    void run(HealthReport report) throws InterruptedException;
  }

  LeaderTaskListener(Task task, Consumer<String> log) {
    this.task = task;
    this.log = log;
  }

  @Override
  public void onReport(HealthReport report, boolean leader) {
    if (leader && idle.tryAcquire()) {
      Thread.startVirtualThread(() -> run(report));
    }
  }

  private void run(HealthReport report) {
    try {
      task.run(report);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      log.accept("a storage task failed and will be retried: " + e.getMessage());
    } finally {
      idle.release();
    }
  }
}
