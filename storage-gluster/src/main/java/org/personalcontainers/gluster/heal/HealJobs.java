package org.personalcontainers.gluster.heal;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.gluster.brick.BrickFileWalker;
import org.personalcontainers.gluster.command.GlusterCli;

/**
 * The programs of the jobs that heal a volume.
 *
 * @param progress receives the work that is done and the total
 */
public record HealJobs(CommandRunner runner, BiConsumer<Long, Long> progress) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration STALL_TIME = Duration.ofMinutes(5);

  /** Files in split-brain never heal, so there is no reason to wait long. */
  private static final Duration SPLIT_BRAIN_STALL_TIME = Duration.ofSeconds(10);

  private static final int MAX_ATTEMPTS = 15;

  /** Waits for any other lookup of the volume on this node, because they share a mount point. */
  public void lookUpFiles(BackgroundJob.LookUpFiles job) throws IOException, InterruptedException {
    Path root = Files.createDirectories(Path.of(PendingHealLookup.MOUNT_ROOT));
    try (FileChannel lock = FileChannel.open(root.resolve(job.volume() + ".lock"), CREATE, WRITE);
        FileLock _ = lock.lock()) {
      lookUpInNewMount(job);
    }
  }

  /**
   * Uses a new mount, because a client that has seen a directory while it was pending heal does not
   * restore its missing entries. A file that cannot be looked up is left to the heal, which reports
   * it.
   */
  private void lookUpInNewMount(BackgroundJob.LookUpFiles job)
      throws IOException, InterruptedException {
    Path brick = Path.of(job.brick().value());
    Path mount = Path.of(PendingHealLookup.MOUNT_ROOT + job.volume() + ".lookup");
    long total = walk(brick, _ -> {});
    AtomicLong done = new AtomicLong();
    HandleRestorer handles = new HandleRestorer(runner, brick, "restored-handle");
    try {
      mount(job.volume(), mount);
      runner.run(TIMEOUT, LookupMount.indexRoot(mount.toString()));
      walk(
          brick,
          file -> {
            if (Files.exists(mount.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
              handles.restore(file);
            }
            progress.accept(done.incrementAndGet(), total);
          });
      if (!isMounted(mount)) {
        throw new IOException("the temporary mount at " + mount + " was removed");
      }
    } finally {
      unmount(mount);
    }
    runner.run(STALL_TIME, List.of("sync", "--file-system", job.brick().value()));
  }

  /** Retries, because the bricks may still be starting after a boot. */
  private void mount(VolumeName volume, Path mount) throws IOException, InterruptedException {
    unmount(mount);
    Files.createDirectories(mount);
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      runner.run(TIMEOUT, LookupMount.withLocalMetadata(volume, mount.toString()));
      if (isMounted(mount)) {
        return;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    throw new IOException(
        "cannot mount the volume; for details, run: pcctl volume status " + volume);
  }

  private void unmount(Path mount) {
    runner.run(TIMEOUT, List.of("umount", "--lazy", mount.toString()));
  }

  private static boolean isMounted(Path mount) throws IOException {
    return Files.getFileStore(mount).type().equals("fuse.glusterfs");
  }

  /** Visits the files and directories of a brick, and returns their number. */
  private static long walk(Path brick, Consumer<Path> action) throws IOException {
    AtomicLong count = new AtomicLong();
    BrickFileWalker.walk(
        brick,
        (file, _) -> {
          count.incrementAndGet();
          action.accept(file);
          return true;
        });
    return count.get();
  }

  /** The cluster triggers more heals while files are pending, so this job triggers only one. */
  public void awaitHeal(BackgroundJob.AwaitHeal job) throws IOException, InterruptedException {
    String volume = job.volume().value();
    if (job.full()) {
      gluster("volume", "heal", volume, "full");
      do {
        Thread.sleep(POLL_INTERVAL.multipliedBy(2));
      } while (gluster("volume", "heal", volume, "statistics")
          .contains("Crawl is in progress\nType of crawl: FULL"));
    }
    gluster("volume", "heal", volume);
    awaitNoPendingFiles(job.volume());
  }

  private void awaitNoPendingFiles(VolumeName volume) throws IOException, InterruptedException {
    HealCounter counter = new HealCounter(new GlusterCli(runner), System::nanoTime);
    long progressAt = System.nanoTime();
    long total = 0;
    long previous = Long.MAX_VALUE;
    for (Fact<Integer> count = counter.count(volume);
        !count.equals(Fact.known(0));
        count = counter.count(volume)) {
      HealActivity activity = counter.activity(volume);
      if (count instanceof Fact.Known<Integer>(Integer files)) {
        if (files < previous || activity.healing()) {
          progressAt = System.nanoTime();
        }
        previous = files;
        total = Math.max(total, files);
        progress.accept(total - files, total);
      }
      Duration stalled = Duration.ofNanos(System.nanoTime() - progressAt);
      if (activity.splitBrain() > 0 && stalled.compareTo(SPLIT_BRAIN_STALL_TIME) > 0) {
        throw new IOException(
            "some files are in split-brain; to list them, run: pcctl volume resolve " + volume);
      }
      // A large backlog is counted only every five minutes.
      if (stalled.compareTo(STALL_TIME.multipliedBy(counter.canInspectAll(volume) ? 1 : 4)) > 0) {
        throw new IOException(
            "healing makes no progress; for details, run: pcctl volume status " + volume);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Retries, because Gluster rejects a command while another one is running. */
  private String gluster(String... args) throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      boolean last = attempt == MAX_ATTEMPTS;
      switch (new GlusterCli(runner).queryPlain(TIMEOUT, args)) {
        case Fact.Known<String>(String output) -> {
          return output;
        }
        case Fact.Unknown<String>(String reason) when last -> throw new IOException(reason);
        case Fact.Unknown<String> _ -> Thread.sleep(POLL_INTERVAL);
      }
    }
  }
}
