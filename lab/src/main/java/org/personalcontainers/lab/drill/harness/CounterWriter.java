package org.personalcontainers.lab.drill.harness;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Writes an increasing counter to the cluster and records locally which writes were acknowledged.
 */
public final class CounterWriter {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int MIN_WRITES = 5;

  private final RealNode node;
  private final String description;
  private final String writeCommand;
  private final String readCommand;
  private final AtomicLong last = new AtomicLong();
  private final AtomicLong acknowledged = new AtomicLong();
  private final List<String> errors = new CopyOnWriteArrayList<>();
  private final List<Long> revisions = new CopyOnWriteArrayList<>();
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final Thread thread;

  private CounterWriter(
      RealNode node, String description, String writeCommand, String readCommand) {
    this.node = node;
    this.description = description;
    this.writeCommand = writeCommand;
    this.readCommand = readCommand;
    this.thread = Thread.ofVirtual().start(this::writeLoop);
  }

  /**
   * Writes files to the volume and syncs them under their final name. Gluster passes a file sync on
   * to the disks, but not a directory or file system sync.
   */
  public static CounterWriter ofFiles(RealNode node) {
    return new CounterWriter(
        node,
        "files in the volume",
        "printf %s $1 > /opt/docker/services/drill.new && sync /opt/docker/services/drill.new"
            + " && mv /opt/docker/services/drill.new /opt/docker/services/drill"
            + " && sync /opt/docker/services/drill",
        "cat /opt/docker/services/drill");
  }

  /** Writes spec revisions. Each acknowledged write prints its revision number. */
  public static CounterWriter ofSpec(RealNode node) {
    return new CounterWriter(
        node,
        "spec labels",
        "pcctl node label pi1 drill=$1 --yes --no-wait | grep -oP '^Revision \\K[0-9]+(?= saved)'",
        "pcctl cluster show --output yaml | sed -n 's/.*drill: *\"\\{0,1\\}\\([0-9]*\\).*/\\1/p'");
  }

  public void awaitWrites() {
    long start = acknowledged.get();
    Await.until(
        TIMEOUT,
        MIN_WRITES + " acknowledged writes of " + description,
        () -> acknowledged.get() >= start + MIN_WRITES);
  }

  /** Throws if an acknowledged write was lost. Otherwise returns a summary. */
  public String assertNoneLost() {
    new AcknowledgedRevisions(revisions).assertIncreasing();
    long expected = last.get();
    long found = Long.parseLong(node.output("sh", "-c", readCommand).strip());
    if (found < expected) {
      throw new LabException(
          description
              + ": "
              + expected
              + " was acknowledged, but the value after the fault is "
              + found);
    }
    String latest = found == expected ? "the last one" : "a later one";
    return "%s: %d acknowledged, %s is stored".formatted(description, acknowledged.get(), latest);
  }

  /** Returns the error of each write that failed. */
  public List<String> errors() {
    return List.copyOf(errors);
  }

  public void stop() {
    stopped.set(true);
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void writeLoop() {
    long next = System.currentTimeMillis();
    while (!stopped.get()) {
      next++;
      CommandResult output = writeOnce(next);
      if (output.ok()) {
        output.text().lines().map(Long::valueOf).forEach(revisions::add);
        last.set(next);
        acknowledged.incrementAndGet();
      } else {
        errors.add(output.err().strip());
      }
    }
  }

  /** The node can lose power during the write. */
  private CommandResult writeOnce(long number) {
    try {
      return node.run("sh", "-c", writeCommand, "sh", Long.toString(number));
    } catch (LabException unreachable) {
      return new CommandResult(1, "", unreachable.getMessage());
    }
  }
}
