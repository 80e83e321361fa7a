package org.personalcontainers.cli.stack;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.EndpointResolver;
import org.personalcontainers.cli.command.CliCommand;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliMessageFormatter;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.command.HelpPage;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.cli.output.ResponseOutput;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.DeployStackResult;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.StackList.State;
import org.personalcontainers.core.api.StackSource;
import org.personalcontainers.core.cert.StackUrls;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/**
 * Runs a change of one stack: previews it, shows it, asks for confirmation if it removes something,
 * applies it and watches the result.
 *
 * @param app the app to check once it is running and to roll back if it is unhealthy; empty for
 *     other stacks
 * @param healthCheck the health check for the app
 */
public record StackChangeFlow(
    ApiClient client,
    ParseResult args,
    CliConsole console,
    StackName name,
    Goal goal,
    Optional<ComposeFile> app,
    AppHealthCheck healthCheck) {
  private static final String NO_CHANGES = "No changes: stack %s is up to date\n";

  /** Creates the flow for a stack that is not an app. */
  private StackChangeFlow(
      ApiClient client, ParseResult args, CliConsole console, StackName name, Goal goal) {
    this(client, args, console, name, goal, Optional.empty(), AppHealthCheck.DEFAULT);
  }

  /** The state to wait for. */
  public enum Goal {
    RUNNING,
    /**
     * All containers have a health check, so swarm reports them as running only when they are
     * healthy.
     */
    HEALTHY,
    STOPPED
  }

  public static CommandSpec helpPage(
      CliCommand command, String synopsis, List<String> description, List<String> examples) {
    return HelpPage.of(command, synopsis, description, examples)
        .addOption(CliOptions.yes())
        .addOption(CliOptions.dryRun())
        .addOption(CliOptions.noWait())
        .addOption(OutputFormat.option())
        .addOption(EndpointResolver.option());
  }

  ExitCode execute(ApiCall<?, DeployStackResult> request) {
    return execute(request, Optional.empty(), Optional.empty());
  }

  private ExitCode execute(
      ApiCall<?, DeployStackResult> request,
      Optional<String> resetWarning,
      Optional<ComposeInput> compose) {
    DeployStackResult preview = client.send(request.dryRun());
    boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
    printNotices(preview);
    LocalBindUploads uploads = LocalBindUploads.prepare(this, preview, compose);
    if (preview.outcome() == Outcome.UNCHANGED && uploads.uploaders().isEmpty()) {
      return reportUnchanged(preview);
    }
    if (dryRun || format() == OutputFormat.TABLE) {
      show(preview);
    }
    resetWarning.ifPresent(console::warn);
    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    return switch (confirmRemovals(preview, resetWarning.isPresent())) {
      case NO -> ExitCode.FAILURE;
      case YES -> {
        uploads.run();
        yield awaitResult(sendChange(request).withMounts(preview.mounts()));
      }
    };
  }

  /**
   * The request can be slow, and it continues on the cluster if the user interrupts the command.
   */
  private DeployStackResult sendChange(ApiCall<?, DeployStackResult> request) {
    ProgressDisplay progress = new ProgressDisplay(console, format());
    try (InterruptNotice _ = new InterruptNotice(progress, StackProgressWatcher.resumeHint(name))) {
      return client.send(request);
    }
  }

  private OutputFormat format() {
    return OutputFormat.of(args);
  }

  private ConfirmationPrompt.Choice confirmRemovals(DeployStackResult preview, boolean resets) {
    return StackPlanText.removalQuestion(preview, resets)
        .map(
            question ->
                ConfirmationPrompt.confirm(
                    question + " in cluster " + client.cluster() + "?", args, console))
        .orElse(ConfirmationPrompt.Choice.YES);
  }

  private void printNotices(DeployStackResult preview) {
    preview.notices().stream().map(CliMessageFormatter::splitRemedy).forEach(console::warn);
  }

  private ExitCode reportUnchanged(DeployStackResult preview) {
    if (format() == OutputFormat.TABLE) {
      console.out().print(NO_CHANGES.formatted(name));
    } else {
      show(preview);
    }
    return CliOptions.isSet(args, CliOptions.NO_WAIT) || CliOptions.isSet(args, CliOptions.DRY_RUN)
        ? ExitCode.SUCCESS
        : checkCurrent(preview);
  }

  /** The stack was not just changed, so it is not rolled back automatically. */
  private ExitCode checkCurrent(DeployStackResult preview) {
    ExitCode code = watch(preview, State.RUNNING);
    Optional<String> problem = healthProblem(code, healthCheck.singleSuccess());
    problem.ifPresent(
        reason -> console.error(reason + "\nTo roll back, run: pcctl app rollback " + name));
    return problem.isEmpty() ? code : ExitCode.FAILURE;
  }

  private void show(DeployStackResult change) {
    new ResponseOutput<>(
            JsonCodec.of(DeployStackResult.class), change, StackPlanText.tables(change))
        .print(console.out(), format());
  }

  private ExitCode awaitResult(DeployStackResult change) {
    if (format() != OutputFormat.TABLE) {
      show(change);
    }
    if (CliOptions.isSet(args, CliOptions.NO_WAIT)) {
      return ExitCode.SUCCESS;
    }
    ExitCode code = watch(change, State.STARTING);
    Optional<String> problem = healthProblem(code, healthCheck);
    problem.ifPresent(reason -> rollBack(change, reason));
    return problem.isEmpty() ? code : ExitCode.FAILURE;
  }

  /** Returns the problem of an app that is running but unhealthy. */
  private Optional<String> healthProblem(ExitCode code, AppHealthCheck check) {
    return app.filter(_ -> code == ExitCode.SUCCESS)
        .flatMap(file -> healthProblem(file, check))
        .map(
            reason ->
                reason
                    + ": the app is running but unhealthy; to see its logs, run: pcctl app logs "
                    + name);
  }

  private Optional<String> healthProblem(ComposeFile file, AppHealthCheck check) {
    try (InterruptNotice _ = healthInterruptNotice()) {
      check.findWarning(file, () -> IngressNodes.of(client)).ifPresent(console::warn);
      return check.findProblem(file, () -> IngressNodes.of(client));
    }
  }

  /** The cluster does not check the health of an app, so no rollback happens after an interrupt. */
  private InterruptNotice healthInterruptNotice() {
    String prefix =
        "The app's health is no longer being checked. For its status, see pcctl app ls. To roll"
            + " back, run: ";
    return new InterruptNotice(
        new ProgressDisplay(console, format()), prefix + "pcctl app rollback " + name);
  }

  private void rollBack(DeployStackResult from, String problem) {
    console.error(problem);
    try {
      DeployStackResult previous = requestRollback(from);
      console.err().println("Rolling back to the previous version");
      watch(previous, State.STARTING);
    } catch (CliException noPrevious) {
      console.error(noPrevious);
    }
  }

  private DeployStackResult requestRollback(DeployStackResult from) {
    try (InterruptNotice _ = healthInterruptNotice()) {
      return new RollbackRequest(client, console, name).send(from.content());
    }
  }

  private ExitCode watch(DeployStackResult change, State initialState) {
    return switch (goal) {
      case RUNNING -> watch(MonitorPeriod.standard()).awaitRunning(change.content(), initialState);
      case HEALTHY -> watch(MonitorPeriod.none()).awaitRunning(change.content(), initialState);
      case STOPPED -> watch(MonitorPeriod.standard()).awaitStopped(StackProgressWatcher.TIMEOUT);
    };
  }

  private StackProgressWatcher watch(MonitorPeriod monitorPeriod) {
    return new StackProgressWatcher(client, console, format(), name, monitorPeriod);
  }

  /** Deploys the compose file under the given name. */
  public static ExitCode deploy(
      StackName name,
      ComposeInput compose,
      VariableValues values,
      ParseResult args,
      CliConsole console) {
    return deploy(name, compose, values, Optional.empty(), args, console);
  }

  /**
   * Deploys the compose file under the given name.
   *
   * @param resetWarning if set, it is printed after the plan, and the user must confirm the change
   */
  public static ExitCode deploy(
      StackName name,
      ComposeInput compose,
      VariableValues values,
      Optional<String> resetWarning,
      ParseResult args,
      CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      VariableValues stored = new VariableValues(fetchSource(client, name).settings());
      VariableValues resolved =
          SettingPrompts.promptForMissing(compose, values, stored, args, console);
      ValidatedStack stack = ValidatedStack.of(compose, resolved, stored.byName());
      AcmeEmailPrompt.prompt(name, client, args, console);
      Goal goal = stack.file().hasHealthchecks() ? Goal.HEALTHY : Goal.RUNNING;
      Optional<ComposeFile> app = Optional.of(stack.file()).filter(_ -> compose.isApp());
      StackChangeFlow flow =
          new StackChangeFlow(client, args, console, name, goal, app, AppHealthCheck.DEFAULT);
      ExitCode code = flow.execute(flow.deployRequest(stack), resetWarning, Optional.of(compose));
      boolean dryRun = CliOptions.isSet(args, CliOptions.DRY_RUN);
      if (code == ExitCode.SUCCESS && flow.format() == OutputFormat.TABLE && !dryRun) {
        StackUrls.of(stack.file()).forEach(url -> console.out().print(url + "\n"));
      }
      return code;
    }
  }

  ApiCall<?, DeployStackResult> deployRequest(ValidatedStack stack) {
    return ApiEndpoints.DEPLOY_STACK.call(stack.toRequest(console)).with(ApiParameters.STACK, name);
  }

  /** Prints what deploying the compose file would change. */
  static ExitCode diff(
      StackName name,
      ComposeInput compose,
      VariableValues values,
      ParseResult args,
      CliConsole console) {
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      ValidatedStack stack =
          ValidatedStack.of(compose, values, fetchSource(client, name).settings());
      StackChangeFlow flow = new StackChangeFlow(client, args, console, name, Goal.RUNNING);
      flow.printDiff(stack);
      return ExitCode.SUCCESS;
    }
  }

  private void printDiff(ValidatedStack stack) {
    DeployStackResult preview = client.send(deployRequest(stack).dryRun());
    printNotices(preview);
    if (format() == OutputFormat.TABLE) {
      console.out().print(preview.diff());
    }
    if (preview.outcome() == Outcome.UNCHANGED && format() == OutputFormat.TABLE) {
      console.out().print(NO_CHANGES.formatted(name));
    } else {
      show(preview);
    }
  }

  /** Returns the last deployed source of the stack and its stored settings. */
  public static StackSource fetchSource(ApiClient client, StackName name) {
    return client.send(ApiEndpoints.GET_STACK_SOURCE.with(ApiParameters.STACK, name));
  }

  /** Runs a command whose first argument is the stack name. */
  public static ExitCode runNamed(
      ParseResult args,
      CliConsole console,
      Goal goal,
      ApiEndpoint<NoBody, DeployStackResult> endpoint) {
    return runNamed(args, console, goal, endpoint.call());
  }

  static ExitCode runNamed(
      ParseResult args, CliConsole console, Goal goal, ApiCall<?, DeployStackResult> endpoint) {
    StackName name = parseName(args.matchedPositionalValue(0, ""));
    try (ApiClient client = new EndpointResolver(console).manager(args)) {
      StackChangeFlow flow = new StackChangeFlow(client, args, console, name, goal);
      return flow.execute(endpoint.with(ApiParameters.STACK, name));
    }
  }

  /** Parses a stack name from the command line. */
  public static StackName parseName(String text) {
    try {
      return new StackName(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(
          invalid.getMessage() + "\nTo list stacks, run: pcctl stack ls");
    }
  }
}
