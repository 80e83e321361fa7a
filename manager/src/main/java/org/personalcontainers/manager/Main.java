package org.personalcontainers.manager;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.personalcontainers.core.process.BuildVersion;
import org.personalcontainers.core.process.HeapLimiter;
import org.personalcontainers.manager.server.Manager;
import org.personalcontainers.manager.server.ManagerPaths;
import org.personalcontainers.transport.acceptor.RefusalLog;

/**
 * The entry point of the manager, which systemd starts on manager nodes. It needs neither Docker
 * nor Gluster.
 */
public final class Main {
  private static final int MAX_LINE_LENGTH = 500;
  private static final long NOTIFY_TIMEOUT_SECONDS = 5;

  /** After this exit code, systemd restarts the manager, which reloads its data from disk. */
  private static final int EXIT_FATAL = 3;

  private Main() {}

  public static void main(String[] args) {
    RefusalLog.PROCESS.logTo(Main::log);
    try {
      Manager manager = Manager.start(ManagerPaths.defaults(), Main::log, Main::halt);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> close(manager)));
      notifyReady();
      log("personal-containers-manager " + BuildVersion.NUMBER + " is listening");
      HeapLimiter.run();
    } catch (Exception e) {
      System.err.println("personal-containers-manager failed to start: " + e);
      System.exit(1);
    }
  }

  /** Writes a single line of bounded length to the systemd journal. */
  private static void log(String line) {
    String singleLine = line.replaceAll("\\s+", " ");
    System.out.println(
        singleLine.length() <= MAX_LINE_LENGTH
            ? singleLine
            : singleLine.substring(0, MAX_LINE_LENGTH) + "...");
  }

  private static void halt(String message, Throwable cause) {
    System.err.println("fatal Raft store error: " + message + ": " + cause);
    Runtime.getRuntime().halt(EXIT_FATAL);
  }

  private static void close(Manager manager) {
    try {
      manager.close();
    } catch (IOException e) {
      System.err.println("cannot close the manager's sockets: " + e);
    }
  }

  private static void notifyReady() throws IOException, InterruptedException {
    if (System.getenv("NOTIFY_SOCKET") != null) {
      new ProcessBuilder("systemd-notify", "--ready")
          .inheritIO()
          .start()
          .waitFor(NOTIFY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }
}
