package org.personalcontainers.cli.command;

import java.util.List;
import org.personalcontainers.core.spec.tree.FileProblem;

/**
 * A command failure, with the message for the user and the exit code. See {@link
 * CliMessageFormatter} for the format of the message.
 */
public final class CliException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient ExitCode code;
  private final transient List<String> problems;

  private CliException(ExitCode code, String message) {
    this(code, message, List.of());
  }

  private CliException(ExitCode code, String message, List<String> problems) {
    super(message);
    this.code = code;
    this.problems = List.copyOf(problems);
  }

  /** Reports every problem in a file, followed by their number. */
  public static CliException invalidFile(String file, List<FileProblem> problems) {
    String count = problems.size() == 1 ? "1 error" : problems.size() + " errors";
    return invalidInput(count + " in " + file + "; nothing was changed")
        .withProblems(problems.stream().map(FileProblem::withRemedyLine).toList());
  }

  public static CliException invalidInput(String message) {
    return new CliException(ExitCode.INVALID_INPUT, message);
  }

  public static CliException failed(String message) {
    return new CliException(ExitCode.FAILURE, message);
  }

  public static CliException unreachable(String message) {
    return new CliException(ExitCode.UNREACHABLE, message);
  }

  /** Returns a copy with file problems, each of which is printed as an error of its own. */
  public CliException withProblems(List<String> fileProblems) {
    return new CliException(code, String.valueOf(getMessage()), fileProblems);
  }

  /** Returns a copy with one more hint. */
  public CliException withHint(String hint) {
    return new CliException(code, getMessage() + "\n" + hint, problems);
  }

  List<String> problems() {
    return problems;
  }

  public ExitCode code() {
    return code;
  }
}
