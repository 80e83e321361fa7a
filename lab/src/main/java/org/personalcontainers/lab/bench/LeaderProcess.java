package org.personalcontainers.lab.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.process.HeapLimiter;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.manager.server.Manager;
import org.personalcontainers.manager.server.ManagerPaths;
import org.personalcontainers.manager.server.ManagerPorts;

/** A real manager in a child process, with the JVM flags of its package but no AOT cache. */
final class LeaderProcess implements AutoCloseable {
  private final Process process;

  LeaderProcess(Path root, List<String> extraFlags) throws IOException {
    for (String directory : List.of("run/personal-containers", "etc", "proc/sys/kernel")) {
      Files.createDirectories(root.resolve(directory));
    }
    Files.writeString(root.resolve("proc/sys/kernel/hostname"), SimulatedAgents.LEADER + "\n");
    Files.writeString(root.resolve("etc/group"), "");
    String flags =
        property("manager/pom.xml", "deb.flags")
            .replace("${deb.daemon.flags}", property("pom.xml", "deb.daemon.flags"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
    command.addAll(List.of(flags.split(" ")));
    command.addAll(extraFlags);
    command.addAll(
        List.of(
            "-XX:+DisplayVMOutputToStderr",
            "-Dpersonal-containers.version=" + BuildVersion.NUMBER,
            "-cp",
            classPath(),
            LeaderProcess.class.getName(),
            root.toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(root.resolve("log").toFile());
    builder.environment().put("MALLOC_ARENA_MAX", "1");
    process = builder.start();
  }

  /** Omits the lab's libraries, because each open jar takes heap. */
  private static String classPath() throws IOException {
    return Checkout.file("lab/target/classes")
        + ":"
        + Checkout.file("manager/target/classes")
        + ":"
        + Files.readString(Checkout.file("manager/target/classpath")).strip();
  }

  private static String property(String pom, String name) throws IOException {
    return Pattern.compile("<" + name + ">(.*)</")
        .matcher(Files.readString(Checkout.file(pom)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  /** Prints the live heap for each byte of input, and exits at the end of the input. */
  public static void main(String[] args) throws IOException {
    ManagerPorts ports =
        new ManagerPorts(
            InetAddress.ofLiteral("127.76.1.1"),
            17670,
            17672,
            17673,
            SimulatedAgents::listenAddress);
    Runtime runtime = Runtime.getRuntime();
    var _ =
        Manager.start(
            new ManagerPaths(Path.of(args[0]), ports),
            System.err::println,
            (message, cause) -> {
              System.err.println(message + ": " + cause);
              runtime.halt(1);
            });
    Thread.startVirtualThread(HeapLimiter::run);
    while (System.in.read() >= 0) {
      System.gc();
      System.out.println(runtime.totalMemory() - runtime.freeMemory());
    }
    runtime.halt(0);
  }

  /** Waits until the manager has started, and causes a full garbage collection. */
  long liveHeapBytes() throws IOException {
    process.getOutputStream().write(0);
    process.getOutputStream().flush();
    return process
        .inputReader(StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.matches("\\d+"))
        .findFirst()
        .map(Long::valueOf)
        .orElseThrow(() -> new IOException("the manager has exited"));
  }

  long rssKilobytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .sum();
  }

  long cpuMillis() throws IOException {
    return process
        .info()
        .totalCpuDuration()
        .orElseThrow(() -> new IOException("the manager has exited"))
        .toMillis();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
