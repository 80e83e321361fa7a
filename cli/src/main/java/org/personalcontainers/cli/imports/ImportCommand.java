package org.personalcontainers.cli.imports;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.ssh.SshConnection;
import org.personalcontainers.cli.ssh.SshOptions;
import org.personalcontainers.cli.stack.VariableOptions;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.disk.IoErrorText;

/** The {@code pcctl stack import} command. */
public final class ImportCommand {
  static final String DUMP = "--dump";

  private static final String NAME = "--name";

  private ImportCommand() {}

  public static CliCommand command() {
    return CliCommand.change("pcctl stack import [USER@]HOST:DIRECTORY [OPTIONS]")
        .description(
            """
            Reads the Compose project in the directory over SSH, and shows a plan. It copies the data
            while the app runs, stops the app, copies the difference, verifies the copy, and starts
            the same image versions in the cluster. The host needs rsync, and root or sudo.

            The host keeps its data, and its restart policies are turned off. If the import fails
            before the stack can start, the app starts on the host again. After an interruption,
            repeat the command; it continues with the data that the cluster has.
            """)
        .examples(
            "pcctl stack import pi@old:gitea --dry-run",
            "pcctl stack import pi@old:gitea --domain git.example.org",
            "pcctl stack import root@old:/srv/photos --storage ./library=shared")
        .argument(
            "[USER@]HOST:DIRECTORY",
            "The host, as you pass it to ssh, and the directory of the compose file")
        .option("NAME", "Stack name (default: the project's name)", NAME)
        .with(VariableOptions::addTo)
        .flag("Move databases as dumps, also if the CPU architecture is the same", DUMP)
        .with(SshOptions::addTo)
        .runs(ImportCommand::run);
  }

  private static ExitCode run(Invocation cli) {
    Matcher source = Pattern.compile("((?:[^:\\[]|\\[[^]]*])+):(.+)").matcher(cli.argument(0));
    if (!source.matches()) {
      throw CliException.invalidInput("invalid source \"" + cli.argument(0) + "\"")
          .withHint("use a host and a directory, such as pi@old:gitea");
    }
    String destination = source.group(1).replaceAll("[\\[\\]]", "");
    try (SshConnection ssh = new SshConnection(destination, SshOptions.of(cli));
        SourceHost host = new SourceHost(destination, ssh::process)) {
      SourceProject project =
          SourceProject.find(
              host,
              host.logIn(() -> sudoPassword(destination, cli)),
              source.group(2),
              cli.option(NAME));
      StackName stack =
          CliOptions.parse(
              cli.option(NAME).orElse(project.name()),
              StackName::new,
              "Specify another name with --name NAME");
      return new ImportFlow(cli, project, stack).run();
    } catch (InvalidValueException e) {
      throw CliException.invalidInput(e.problem()).withHint(e.remedy());
    } catch (IOException e) {
      throw CliException.failed("cannot use a temporary file: " + IoErrorText.of(e));
    }
  }

  private static String sudoPassword(String destination, Invocation cli) {
    if (cli.isSet(SshOptions.PASSWORD_STDIN)) {
      return cli.console().readLine().orElse("");
    }
    if (!PasswordPrompt.isInteractive(cli.console())) {
      throw CliException.invalidInput("sudo on " + destination + " needs a password")
          .withHint("pass it with " + SshOptions.PASSWORD_STDIN + ", or log in as root");
    }
    return PasswordPrompt.read("sudo password for " + destination + ": ", cli.console());
  }
}
