package org.personalcontainers.core.api.workload;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.value.NodeName;

/**
 * Runs a command in the running task with the lowest replica number that matches.
 *
 * @param service optional if the stack has only one service
 * @param replica the task's slot, starting at 1
 */
public record ExecRequest(
    Optional<ServiceName> service,
    Optional<Integer> replica,
    Optional<NodeName> node,
    Command command) {
  /**
   * The process to start.
   *
   * @param args the program and its arguments
   * @param stdin whether the client sends standard input
   * @param tty whether the process gets a pseudo-terminal, which merges its two output streams
   * @param size the initial size of the pseudo-terminal
   * @param env additional variables, each as NAME=VALUE
   */
  public record Command(
      List<String> args,
      boolean stdin,
      boolean tty,
      Optional<ExecInput.Resize> size,
      Optional<String> user,
      Optional<String> workdir,
      List<String> env) {
    public Command {
      args = List.copyOf(args);
      env = List.copyOf(env);
      if (args.isEmpty() || args.getFirst().isEmpty()) {
        throw new IllegalArgumentException("the command must not be empty");
      }
      if (workdir.filter(path -> !path.startsWith("/")).isPresent()) {
        throw new IllegalArgumentException("the working directory must be an absolute path");
      }
      if (env.stream().anyMatch(variable -> variable.indexOf('=') < 1)) {
        throw new IllegalArgumentException("an environment variable must have the form NAME=VALUE");
      }
    }

    /** Omits the arguments and variables, which may contain secrets. */
    @Override
    public String toString() {
      return "Command[" + args.size() + " arguments]";
    }
  }
}
