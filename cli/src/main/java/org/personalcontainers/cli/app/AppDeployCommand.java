package org.personalcontainers.cli.app;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl app deploy}. */
final class AppDeployCommand implements CliCommand {
  @Override
  public String name() {
    return "deploy";
  }

  @Override
  public String summary() {
    return "Deploy an image and serve it on a domain";
  }

  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        StackChangeFlow.helpPage(
            this,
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
        .addPositional(CliOptions.positional(0, "1", "IMAGE", "Image to run, such as nginx:1.29"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    AppArguments arguments = new AppArguments(args);
    String image = args.matchedPositionalValue(0, "");
    StackName name = arguments.name(image);
    DeployedApp deployed =
        CliOptions.isSet(args, AppOptions.SHOW)
            ? DeployedApp.none(name)
            : DeployedApp.fetch(name, args, console);
    checkExposure(deployed, args);
    if (!CliOptions.isSet(args, AppOptions.NAME)) {
      deployed.checkNothingLost(arguments.domainsAndPaths());
    }
    checkAuthenticationKept(deployed, args);
    List<BasicAuthLogin> logins = new BasicAuthResolver(args, console).logins(deployed.logins());
    AppSpec app = arguments.applyTo(AppSpec.of(name, image), image, logins);
    // An update keeps omitted options, so any difference to it is caused by an omitted option.
    Optional<String> resetWarning =
        deployed
            .app()
            .filter(current -> !arguments.applyTo(current, image, logins).equals(app))
            .map(
                _ ->
                    "app %s already exists, and this deployment resets the options that you omitted%s"
                        .formatted(name, deployed.updateHint()));
    return arguments.deploy(app, resetWarning, console);
  }

  /** Omitting {@code --internal} never makes an app public, not even with {@code --yes}. */
  private static void checkExposure(DeployedApp deployed, ParseResult args) {
    if (!CliOptions.isSet(args, AppOptions.DOMAIN)
        && !CliOptions.isSet(args, AppOptions.INTERNAL)) {
      throw CliException.invalidInput(
          "either --domain or --internal is required\n"
              + "Use --domain NAME, or --internal if only other services connect to the app."
              + deployed.updateHint());
    }
    if (deployed.app().filter(AppSpec::isOnInternalEntryPoint).isPresent()
        && !CliOptions.isSet(args, AppOptions.INTERNAL)
        && !CliOptions.isSet(args, AppOptions.PUBLIC)) {
      throw CliException.invalidInput(
          "app "
              + deployed.name()
              + " is currently internal, but --internal is missing\n"
              + "Use --internal to keep it private, or --public to make it public."
              + deployed.updateHint());
    }
  }

  /** Omitting {@code --auth} never removes authentication, not even with {@code --yes}. */
  private static void checkAuthenticationKept(DeployedApp deployed, ParseResult args) {
    if (!deployed.logins().isEmpty()
        && CliOptions.isSet(args, AppOptions.DOMAIN)
        && Stream.of(AppOptions.AUTH, AppOptions.OPEN)
            .noneMatch(option -> CliOptions.isSet(args, option))) {
      throw CliException.invalidInput(
          "app "
              + deployed.name()
              + " currently requires a password, but --auth is missing\nUse --auth "
              + deployed.logins().getFirst().user()
              + " to keep authentication, or --open to remove it."
              + deployed.updateHint());
    }
  }
}
