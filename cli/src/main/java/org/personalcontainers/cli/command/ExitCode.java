package org.personalcontainers.cli.command;

/** The exit codes of pcctl, documented in docs/reference/exit-codes.md. */
public final class ExitCode {
  public static final ExitCode SUCCESS = new ExitCode(0, "success");
  public static final ExitCode FAILURE = new ExitCode(1, "failure");
  public static final ExitCode INVALID_INPUT =
      new ExitCode(2, "invalid input: nothing was changed");
  public static final ExitCode UNREACHABLE =
      new ExitCode(3, "unreachable: no manager or node responded");
  public static final ExitCode APPROVAL_REQUIRED = new ExitCode(4, "approval required");
  public static final ExitCode PARTLY_DONE =
      new ExitCode(5, "partly done: the remaining work is listed");

  private final int number;
  private final String description;

  private ExitCode(int number, String description) {
    this.number = number;
    this.description = description;
  }

  /** Returns pcctl's own codes. */
  public static ExitCode[] values() {
    return new ExitCode[] {
      SUCCESS, FAILURE, INVALID_INPUT, UNREACHABLE, APPROVAL_REQUIRED, PARTLY_DONE
    };
  }

  /** Passes on the exit code of a command that ran in a container. */
  public static ExitCode ofRemoteCommand(int number) {
    return number == 0 ? SUCCESS : new ExitCode(number, "exit code of the command");
  }

  public int number() {
    return number;
  }

  public String description() {
    return description;
  }

  @Override
  public String toString() {
    return number + " (" + description + ")";
  }
}
