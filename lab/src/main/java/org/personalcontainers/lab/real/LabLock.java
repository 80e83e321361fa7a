package org.personalcontainers.lab.real;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lock that excludes other threads and processes. The kernel releases it when the process exits.
 */
public final class LabLock implements AutoCloseable {
  /** A file lock only excludes other processes. */
  private static final ConcurrentMap<Path, ReentrantLock> THREAD_LOCKS = new ConcurrentHashMap<>();

  private final ReentrantLock threadLock;
  private final FileChannel channel;
  private final FileLock fileLock;

  private LabLock(ReentrantLock threadLock, FileChannel channel, FileLock fileLock) {
    this.threadLock = threadLock;
    this.channel = channel;
    this.fileLock = fileLock;
  }

  /**
   * Locks the resources that all labs share: the engine, the disk pool, the node image and the
   * subnets.
   */
  static LabLock home(LabHome home, ProgressReporter progress) {
    HostFiles.createDirectory(home.root());
    return acquire(
        home.lock(), () -> progress.report("Waiting for another lab to be created or removed."));
  }

  /** Locks one image for a build. */
  public static LabLock image(LabHome home, String fileName, ProgressReporter progress) {
    HostFiles.createDirectory(home.images());
    return acquire(
        home.images().resolve(fileName + ".lock"),
        () -> progress.report("Waiting for another process to finish building this image."));
  }

  /** Locks the Debian package lists that all image builds share. */
  public static LabLock packageLists(Path directory) {
    HostFiles.createDirectory(directory);
    return acquire(directory.resolve("lock"), () -> {});
  }

  /** Locks the network of one lab. */
  static LabLock network(LabDirectory lab) {
    return acquire(lab.path().resolve("network.lock"), () -> {});
  }

  private static LabLock acquire(Path file, Runnable whenBusy) {
    ReentrantLock threadLock = THREAD_LOCKS.computeIfAbsent(file, path -> new ReentrantLock());
    threadLock.lock();
    try {
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      return new LabLock(threadLock, channel, lockFile(channel, whenBusy));
    } catch (IOException e) {
      threadLock.unlock();
      throw new LabException("cannot lock " + file + ": " + e, e);
    }
  }

  private static FileLock lockFile(FileChannel channel, Runnable whenBusy) throws IOException {
    FileLock acquired = channel.tryLock();
    if (acquired == null) {
      whenBusy.run();
      return channel.lock();
    }
    return acquired;
  }

  @Override
  public void close() {
    try {
      fileLock.release();
      channel.close();
    } catch (IOException e) {
      throw new LabException("cannot release a lab lock: " + e, e);
    } finally {
      threadLock.unlock();
    }
  }
}
