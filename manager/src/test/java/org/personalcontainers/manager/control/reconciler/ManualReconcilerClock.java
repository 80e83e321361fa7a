package org.personalcontainers.manager.control.reconciler;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A clock that advances only when the test calls it. */
final class ManualReconcilerClock implements ReconcilerClock {
  private final List<Scheduled> scheduled = new ArrayList<>();
  private long now = 1_000;

  private record Scheduled(long at, Runnable task) {}

  @Override
  public long now() {
    return now;
  }

  @Override
  public void schedule(long milliseconds, Runnable task) {
    scheduled.add(new Scheduled(now + milliseconds, task));
  }

  void advance(long milliseconds) {
    long end = now + milliseconds;
    while (true) {
      List<Scheduled> next =
          scheduled.stream()
              .filter(entry -> entry.at() <= end)
              .sorted(Comparator.comparingLong(Scheduled::at))
              .toList();
      if (next.isEmpty()) {
        break;
      }
      Scheduled entry = next.getFirst();
      scheduled.remove(entry);
      now = entry.at();
      entry.task().run();
    }
    now = end;
  }
}
