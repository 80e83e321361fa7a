package org.personalcontainers.lab.drill.harness;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Writes and overwrites files with random content through a node's mount, and records the checksums
 * of the acknowledged writes outside the lab. Writes may fail at any time.
 */
public final class ChecksumWriter implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final int NEW_FILES_PER_BATCH = 3;
  private static final int RANDOM_BYTES = 2048;

  /** Prints the name of each synced file. It fails if the volume is not mounted. */
  private static final String WRITE =
      """
      directory=$1; shift
      while [ $# -gt 0 ]; do
        printf %s "$2" 1<> "$directory/$1" && sync "$directory/$1" && echo "$1" || exit
        shift 2
      done
      """;

  private final Random random = new Random();
  private final String mountPoint;
  private final String directory = "drill-" + HexFormat.of().toHexDigits(random.nextInt());
  private final ReentrantLock lock = new ReentrantLock(true);
  private final AtomicInteger acknowledged = new AtomicInteger();

  /** For each file, the last acknowledged checksum and those of later unacknowledged writes. */
  private final Map<String, Set<String>> checksums = new TreeMap<>();

  private final Thread thread = Thread.ofVirtual().unstarted(this::writeLoop);
  private volatile RealNode node;
  private volatile boolean stopped;
  private volatile Duration interval = Duration.ofMillis(500);
  private int nextFile;

  private ChecksumWriter(RealNode node, String mountPoint) {
    this.node = node;
    this.mountPoint = mountPoint;
  }

  /** Starts writing to a new directory in /opt/docker, and waits for the first writes. */
  public static ChecksumWriter start(RealNode node) {
    return start(node, "/opt/docker");
  }

  public static ChecksumWriter start(RealNode node, String mountPoint) {
    ChecksumWriter writer = new ChecksumWriter(node, mountPoint);
    node.output("mkdir", mountPoint + "/" + writer.directory);
    writer.thread.start();
    writer.awaitWrites();
    return writer;
  }

  /** Returns the directory of the files, relative to the root of the volume. */
  public String directory() {
    return directory;
  }

  /** Writes about one file a second, for drills that copy all files several times. */
  public ChecksumWriter slowly() {
    interval = Duration.ofSeconds(3);
    return this;
  }

  /** Continues writing through another node's mount. */
  public void moveTo(RealNode other) {
    node = other;
  }

  /** Waits until more writes are acknowledged. */
  public void awaitWrites() {
    int target = acknowledged.get() + 2 * NEW_FILES_PER_BATCH;
    Await.until(TIMEOUT, "acknowledged writes on " + node, () -> acknowledged.get() >= target);
  }

  /** Runs an action while no write is in progress. */
  void whilePaused(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /** Throws if a node's mount lacks an acknowledged write. Otherwise returns a summary. */
  public String verify(RealNode reader) {
    return verify(reader, mountPoint);
  }

  /** Like {@link #verify(RealNode)}, for a brick directory or another copy of the volume. */
  public String verify(RealNode reader, String root) {
    List<String> lost = new ArrayList<>();
    whilePaused(() -> {
      Map<String, String> found = read(reader, root);
      checksums.forEach((file, accepted) -> {
        if (!accepted.contains(found.get(file))) {
          lost.add(file + (found.containsKey(file) ? " differs" : " is unreadable"));
        }
      });
    });
    String place = reader + ":" + root + "/" + directory;
    if (!lost.isEmpty()) {
      throw new LabException(
          "%s: %d acknowledged files are lost: %s"
              .formatted(place, lost.size(), lost.stream().limit(10).toList()));
    }
    return "%s: %d writes acknowledged, all checksums match".formatted(place, acknowledged.get());
  }

  /** Stops writing. The files can still be verified. */
  public void stop() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    stop();
  }

  private Map<String, String> read(RealNode reader, String root) {
    Map<String, String> found = new HashMap<>();
    reader
        .run("sh", "-c", "cd \"$1\" && sha256sum -- *", "sh", root + "/" + directory)
        .text()
        .lines()
        .map(line -> line.split(" +", 2))
        .forEach(fields -> found.put(fields[1], fields[0]));
    return found;
  }

  private void writeLoop() {
    while (!stopped) {
      whilePaused(this::writeBatch);
      Await.elapse(interval);
    }
  }

  private void writeBatch() {
    Map<String, String> contents = new LinkedHashMap<>();
    for (int i = 0; i < NEW_FILES_PER_BATCH; i++) {
      contents.put("file-" + nextFile++, randomContent());
    }
    if (!checksums.isEmpty()) {
      String file = List.copyOf(checksums.keySet()).get(random.nextInt(checksums.size()));
      contents.put(file, randomContent());
    }
    List<String> written = write(contents);
    contents.forEach((file, content) -> {
      if (written.contains(file)) {
        checksums.put(file, new HashSet<>());
        acknowledged.incrementAndGet();
      }
      Set<String> accepted = checksums.get(file);
      if (accepted != null) {
        accepted.add(sha256(content));
      }
    });
  }

  /** Returns the files whose writes were acknowledged. */
  private List<String> write(Map<String, String> contents) {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", WRITE, "sh", mountPoint + "/" + directory));
    contents.forEach((file, content) -> command.addAll(List.of(file, content)));
    try {
      return node.run(command.toArray(String[]::new)).text().lines().toList();
    } catch (LabException unreachable) {
      return List.of();
    }
  }

  private String randomContent() {
    byte[] bytes = new byte[RANDOM_BYTES];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private static String sha256(String content) {
    try {
      byte[] bytes = content.getBytes(StandardCharsets.US_ASCII);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
