package org.personalcontainers.cli;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;

/** The entry point of {@code pcctl}. */
public final class Main {
  private Main() {}

  public static void main(String[] args) {
    CliConsole console = console();
    ExitCode code = checkOutput(run(List.of(args), console), console);

    // No cleanup is needed, and halting skips the JVM's shutdown sequence.
    Runtime.getRuntime().halt(code.number());
  }

  public static CliConsole console() {
    // Always UTF-8, regardless of the locale, because names and files are UTF-8.
    PrintStream out =
        new PrintStream(
            new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)),
            false,
            StandardCharsets.UTF_8);
    return new CliConsole(System.in, out, errorsAfter(out), CliEnvironment.ofProcess());
  }

  public static ExitCode run(List<String> args, CliConsole console) {
    try {
      return new CommandDispatcher(console).run(args);
    } catch (RuntimeException bug) {
      console.error("internal error in pcctl; please report it with this stack trace:");
      bug.printStackTrace(console.err());
      return ExitCode.FAILURE;
    }
  }

  /**
   * Fails if the output could not be written, so that a truncated result is not mistaken for a
   * complete one.
   */
  private static ExitCode checkOutput(ExitCode code, CliConsole console) {
    boolean writeFailed = console.out().checkError();
    if (code == ExitCode.SUCCESS && writeFailed) {
      console.error("cannot write the complete output: the pipe is closed or the disk is full");
      return ExitCode.FAILURE;
    }
    return code;
  }

  /** Progress must appear at once, and after the output that was printed before it. */
  private static PrintStream errorsAfter(PrintStream out) {
    OutputStream errors =
        new FileOutputStream(FileDescriptor.err) {
          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            out.flush();
            super.write(bytes, offset, length);
          }
        };
    return new PrintStream(errors, true, StandardCharsets.UTF_8);
  }
}
