package org.personalcontainers.agent;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.HeapLimiter;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.transport.disk.IoErrorText;

/**
 * The agent's entry point. systemd starts it as soon as local filesystems are mounted, because the
 * agent repairs everything else.
 */
public final class Main {
  /** The timeout per attempt. All attempts together take as long as the unit's start timeout. */
  private static final Duration NOTIFY_TIMEOUT = Duration.ofSeconds(30);

  private static final int NOTIFY_ATTEMPTS = 4;
  private static final int MAX_LOG_LINE = 500;

  private Main() {}

  public static void main(String[] args) {
    try {
      Agent agent = Agent.start(AgentPaths.fromSystemProperties(), Main::log, Main::exitForRestart);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> close(agent)));
      notifyReady();
      log("personal-containers-agent " + BuildVersion.NUMBER + " started");
      HeapLimiter.run();
    } catch (Exception e) {
      System.err.println(
          "personal-containers-agent cannot start: "
              + (e instanceof IOException ? IoErrorText.of(e) : e));
      System.exit(1);
    }
  }

  /**
   * Exits so that systemd restarts the agent. On exit status 0, the unit also restarts the manager.
   */
  private static void exitForRestart() {
    System.exit(0);
  }

  private static void close(Agent agent) {
    try {
      agent.close();
    } catch (IOException e) {
      System.err.println("cannot close the agent's sockets: " + IoErrorText.of(e));
    }
  }

  private static void notifyReady() {
    if (System.getenv("NOTIFY_SOCKET") != null) {
      notifyReady(new ProcessCommandRunner(List.of()));
    }
  }

  /**
   * Retries, because even systemd-notify can time out on a slow disk with a cold cache, and systemd
   * kills an agent that never reports readiness.
   */
  static void notifyReady(CommandRunner runner) {
    boolean notified = false;
    for (int attempt = 0; attempt < NOTIFY_ATTEMPTS && !notified; attempt++) {
      notified = runner.run(NOTIFY_TIMEOUT, List.of("systemd-notify", "--ready")).succeeded();
    }
  }

  /** Writes a message to the systemd journal as a single line of limited length. */
  private static void log(String message) {
    String line = message.replaceAll("\\s+", " ");
    System.out.println(
        line.length() <= MAX_LOG_LINE ? line : line.substring(0, MAX_LOG_LINE) + "...");
  }
}
