package org.personalcontainers.agent.background;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.personalcontainers.agent.usage.KernelFile;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.process.BuildVersion;

/** The jobs of {@code pcctl cluster selftest}. */
final class SelfTestJobs {
  private static final int MAX_SYNCS = 50;
  private static final Duration MAX_TIME = Duration.ofSeconds(3);

  private SelfTestJobs() {}

  static String describeMachine(JobContext context) throws IOException {
    return "%s, %d CPUs, %s, Linux %s, %s-byte pages, Personal Containers %s"
        .formatted(
            KernelFile.tryRead(Path.of("/proc/device-tree/model"))
                .map(it -> it.text().replace("\0", ""))
                .orElse(System.getProperty("os.arch")),
            Runtime.getRuntime().availableProcessors(),
            ByteSizes.format(KernelFile.read(Path.of("/proc/meminfo")).field("MemTotal:") * 1024),
            System.getProperty("os.version"),
            context.run("getconf", "PAGESIZE").strip(),
            BuildVersion.NUMBER);
  }

  static Duration measureSync(List<Path> directories) throws IOException {
    long slowest = 0;
    for (Path directory : directories) {
      slowest = Math.max(slowest, medianSyncNanos(directory));
    }
    return Duration.ofNanos(slowest);
  }

  /** The JDK unlinks the file when it opens it, so a killed job leaves nothing behind. */
  private static long medianSyncNanos(Path directory) throws IOException {
    List<Long> times = new ArrayList<>();
    Path path = directory.resolve(".pcctl-selftest-" + UUID.randomUUID());
    try (FileChannel file = FileChannel.open(path, CREATE_NEW, WRITE, DELETE_ON_CLOSE)) {
      long deadline = System.nanoTime() + MAX_TIME.toNanos();
      do {
        long start = System.nanoTime();
        file.write(ByteBuffer.allocate(4096));
        file.force(false);
        times.add(System.nanoTime() - start);
      } while (times.size() < MAX_SYNCS && System.nanoTime() - deadline < 0);
    }
    Collections.sort(times);
    return times.get(times.size() / 2);
  }

  static Duration testVolume(Path directory, int files) throws IOException {
    for (int i = 0; i < files; i++) {
      Path file = directory.resolve("file-" + i);
      if (!Arrays.equals(content(i), Files.readAllBytes(file))) {
        throw new IOException(file + " differs from what was synced");
      }
    }
    Files.write(directory.resolve("file-" + files), content(files), CREATE, WRITE, SYNC);
    try (FileChannel entries = FileChannel.open(directory)) {
      entries.force(true);
    }
    return measureSync(List.of(directory));
  }

  private static byte[] content(int seed) {
    byte[] bytes = new byte[256 << 10];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }
}
