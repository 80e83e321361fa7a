package org.personalcontainers.manager.store.atomix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heap size in the Debian package is enough for a full store. */
@Tag("slow")
class FullStoreTest {
  private static final long TIMEOUT_MINUTES = 3;

  @TempDir private Path directory;

  /** The first run writes snapshots, and the second starts from one. */
  @Test
  void fitsInManagerHeap() throws Exception {
    runProcess();
    runProcess();
  }

  private void runProcess() throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags());
    // The rest of the heap is for the nodes of a large cluster.
    command.add("-Xmx48m");
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(FullStoreProcess.class.getName(), directory.resolve("disk").toString()));
    Path output = directory.resolve("output");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    Process process = builder.redirectOutput(output.toFile()).start();
    try {
      assertTrue(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES), () -> text(output));
      assertEquals(0, process.exitValue(), () -> text(output));
    } finally {
      process.destroyForcibly();
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** Returns the JVM flags of the Debian package. */
  private static List<String> flags() throws IOException {
    String daemonFlags = property(Path.of("../pom.xml"), "deb.daemon.flags");
    String all =
        property(Path.of("pom.xml"), "deb.flags").replace("${deb.daemon.flags}", daemonFlags);
    return List.of(all.split(" "));
  }

  private static String property(Path pom, String name) throws IOException {
    Matcher matcher =
        Pattern.compile("<%1$s>(.*)</%1$s>".formatted(name)).matcher(Files.readString(pom));
    assertTrue(matcher.find(), name);
    return matcher.group(1);
  }
}
