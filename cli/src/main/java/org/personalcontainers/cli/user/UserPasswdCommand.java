package org.personalcontainers.cli.user;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.PasswordPrompt;
import org.personalcontainers.cli.output.MessageOutput;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.CallerIdentity;
import org.personalcontainers.core.api.UserList;
import org.personalcontainers.core.api.UserName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl user passwd}. */
final class UserPasswdCommand implements CliCommand {
  private static final String STDIN = "--password-stdin";

  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
            "pcctl user passwd [NAME] [OPTIONS]",
            List.of(
                "A password is needed only to log in to the web UI or the API without a link, certificate or token. It"
                    + " must have at least 12 characters. Setting it ends the user's sessions.",
                "Only an admin can set the password of another user."),
            List.of("pcctl user passwd", "pcctl user passwd anna --password-stdin < password.txt"))
        .addOption(CliOptions.flag("Read the password from standard input", STDIN))
        .addOption(CliOptions.dryRun())
        .addPositional(CliOptions.positional(0, "0..1", "NAME", "User name (default: your own)"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    OutputFormat format = OutputFormat.of(args);
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      UserName name = args.hasMatchedPositional(0) ? UserOptions.name(args) : ownName(client);
      var change = new UserList.PasswordChange(readPassword(name, args, console), Optional.empty());
      UserOptions.send(
          client, ApiEndpoints.SET_PASSWORD.with(ApiParameters.USER, name).withBody(change), args);
      String result = UserOptions.isDryRun(args) ? " would be set." : " set.";
      MessageOutput.of("user", name.value(), "Password of user " + name + result)
          .print(console.out(), format);
      return ExitCode.SUCCESS;
    }
  }

  private static UserName ownName(ApiClient client) {
    CallerIdentity caller = client.send(ApiEndpoints.WHOAMI);
    if (caller.method() == CallerIdentity.Method.LOCAL) {
      throw CliException.invalidInput(
          "the local account \""
              + caller.name()
              + "\" is not a cluster user\n"
              + "To name the user, run: pcctl user passwd NAME");
    }
    return new UserName(caller.name());
  }

  private static String readPassword(UserName name, ParseResult args, CliConsole console) {
    if (CliOptions.isSet(args, STDIN)) {
      return console.readLine().orElse("");
    }
    if (!PasswordPrompt.isInteractive(console)) {
      throw CliException.invalidInput(
          "cannot prompt for the password without a terminal\n"
              + "To read it from standard input, pass "
              + STDIN
              + ".");
    }
    String password = PasswordPrompt.read("New password for " + name + ": ", console);
    PasswordPrompt.confirm(password, console);
    return password;
  }
}
