package org.personalcontainers.cli.app;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.SpecChangeFlow;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl app deploy}. */
final class AppDeployCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        SpecChangeFlow.helpPage(
            "pcctl app deploy IMAGE --domain NAME [OPTIONS]",
            List.of(
                "Generates a compose file from the options and deploys it as a stack; --show prints"
                    + " the file.",
                "The pcctl stack commands also work on apps. HTTPS requires the built-in core stack"
                    + " (pcctl stack deploy core).",
                "",
                "By default, the app has one replica and listens on port 80. A failed deployment is"
                    + " rolled back.",
                "",
                "Deploying again replaces the whole app, and asks before it resets omitted options."
                    + " To change only some options, use pcctl app update.",
                "",
                "Values from --env-file are stored encrypted and are never displayed.",
                "The password for --auth is read from a prompt or standard input, never from an"
                    + " argument.",
                "Only its bcrypt hash leaves this machine."),
            List.of(
                "pcctl app deploy nginx --domain blog.example.org",
                "pcctl app deploy grafana/grafana --port 3000 --domain stats.example.org",
                "pcctl app deploy redis --internal --volume data:/data",
                "pcctl app deploy nginx --internal --domain wiki.example.org",
                "pcctl app deploy nginx --domain shop.example.org --name shop",
                "pcctl app deploy nginx --domain blog.example.org -e TZ=UTC --memory 128M",
                "pcctl app deploy nginx --domain blog.example.org --auth me",
                "pcctl app deploy nginx --domain blog.example.org --show"));
    return AppOptions.addDeployOptions(spec)
        .addOption(CliOptions.noBackup())
        .addPositional(CliOptions.positional(0, "1", "IMAGE", "Image to run, such as nginx:1.29"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    AppArguments arguments = new AppArguments(args, console);
    String image = args.matchedPositionalValue(0, "");
    StackName name = arguments.name(image);
    if (arguments.isSet(AppOptions.SHOW)) {
      return arguments.show(() -> arguments.toChange(Optional.of(image), List::of).create(name));
    }
    AppChange change =
        arguments.toChange(
            Optional.of(image),
            () -> arguments.fetchSource(name).app(name).map(AppSpec::logins).orElse(List.of()));
    var call =
        ApiEndpoints.DEPLOY_APP
            .call(change)
            .with(ApiParameters.OVERWRITE, arguments.isSet(AppOptions.NAME));
    return StackChangeFlow.deployApp(name, call, args, console);
  }
}
