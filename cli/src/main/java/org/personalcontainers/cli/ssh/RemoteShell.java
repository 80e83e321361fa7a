package org.personalcontainers.cli.ssh;

import java.util.List;
import java.util.function.Consumer;
import org.personalcontainers.cli.ssh.SshConnection.Output;

/** Runs commands on one host. */
public interface RemoteShell extends AutoCloseable {
  /** Secrets belong in the input, because other users can see the command on both machines. */
  Output run(List<String> command, byte[] input, Consumer<String> listener);

  default Output run(String... command) {
    return run(List.of(command), new byte[0], _ -> {});
  }

  /** Returns the command with which the user logs in. */
  String loginCommand();

  @Override
  void close();
}
