package org.personalcontainers.cli.ssh;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.declaration.CliCommand;

/** The options of the commands that log in to other machines. */
public final class SshOptions {
  public static final String PORT = "--port";
  public static final String IDENTITY = "--identity";
  public static final String SSH_OPTION = "--ssh-option";
  public static final String PASSWORD_STDIN = "--sudo-password-stdin";

  private SshOptions() {}

  public static CliCommand addTo(CliCommand command) {
    return command
        .option("PORT", "SSH port", "-p", PORT)
        .option("FILE", "SSH private key", "-i", IDENTITY)
        .repeatable("KEY=VALUE", "Option for ssh, such as ProxyJump=HOST", SSH_OPTION)
        .flag("Read the sudo password from standard input", PASSWORD_STDIN);
  }

  /** Returns the arguments for ssh. */
  public static List<String> of(Invocation cli) {
    List<String> ssh = new ArrayList<>();
    cli.option(PORT).ifPresent(port -> ssh.addAll(List.of("-p", port)));
    cli.option(IDENTITY).ifPresent(file -> ssh.addAll(List.of("-i", file)));
    Stream.of(cli.option(SSH_OPTION, new String[0]))
        .forEach(option -> ssh.addAll(List.of("-o", option)));
    if (!cli.console().isTerminal()) {
      ssh.add(SshConnection.NO_PROMPTS);
    }
    return ssh;
  }
}
