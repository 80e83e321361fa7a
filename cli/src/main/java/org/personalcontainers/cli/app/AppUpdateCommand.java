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
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl app update}. */
final class AppUpdateCommand implements CliCommand {
  @Override
  public CommandSpec spec() {
    CommandSpec spec =
        SpecChangeFlow.helpPage(
            "pcctl app update APP [IMAGE|:TAG|@DIGEST] [OPTIONS]",
            List.of(
                "Changes only what you name. All other settings are kept, including secret values."
                    + " If the update fails, it is rolled back and the reason is shown.",
                "",
                "With only APP, deploys the newest digest of its tag, or the newest version that"
                    + " its --auto-update policy accepts.",
                "",
                "--domain, --env, --volume and --auth add a value or replace the one with the same"
                    + " name or target. To remove a value, use the option that ends in -rm. To"
                    + " remove --route or --health, pass an empty value."),
            List.of(
                "pcctl app update podinfo",
                "pcctl app update podinfo :6.9.3",
                "pcctl app update podinfo --auto-update patch",
                "pcctl app update podinfo --replicas 2 --memory 256M",
                "pcctl app update podinfo -e LOG_LEVEL=debug --env-rm DEBUG",
                "pcctl app update podinfo --domain new.example.org --domain-rm old.example.org",
                "pcctl app update podinfo stefanprodan/podinfo:6.9.3 --dry-run"));
    return AppOptions.addUpdateOptions(spec)
        .addOption(CliOptions.noBackup())
        .addPositional(CliOptions.positional(0, "1", "APP", "App name"))
        .addPositional(
            CliOptions.positional(
                1, "0..1", "IMAGE", "Full image reference, or only a new :TAG or @DIGEST"));
  }

  @Override
  public ExitCode run(ParseResult args, CliConsole console) {
    StackName name = StackChangeFlow.parseName(args.matchedPositionalValue(0, ""));
    AppArguments arguments = new AppArguments(args, console);
    AppSpec current = AppArguments.valid(() -> arguments.fetchSource(name).requireApp(name));
    if (!args.hasMatchedPositional(1) && !AppOptions.hasUpdateOption(args)) {
      return StackChangeFlow.runNamed(
          args, console, StackChangeFlow.Goal.RUNNING, ApiEndpoints.UPDATE_STACK_IMAGES);
    }
    AppChange change =
        arguments.toChange(
            Optional.ofNullable(args.matchedPositionalValue(1, null)), current::logins);
    return arguments.isSet(AppOptions.SHOW)
        ? arguments.show(() -> change.applyTo(current))
        : StackChangeFlow.deployApp(name, ApiEndpoints.UPDATE_APP.call(change), args, console);
  }
}
