package org.personalcontainers.cli.stack;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.cli.change.InterruptNotice;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.image.ImageUploader;
import org.personalcontainers.cli.operation.OperationWatcher;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.cert.StackUrls;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.operation.Operation;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.InternalIngress;
import org.personalcontainers.core.value.StackName;

/**
 * Runs a change of one stack: previews it, shows it, asks for confirmation if it removes something,
 * applies it and watches the result.
 */
public record StackChangeFlow(Invocation cli, StackName name, Goal goal) {
  private static final String NO_CHANGES = "No changes: stack %s is up to date\n";

  /** The state to wait for. */
  public enum Goal {
    RUNNING,
    STOPPED
  }

  ExitCode execute(ApiCall<?, DeployStackResult> request) {
    return execute(request, Optional.empty());
  }

  private ExitCode execute(ApiCall<?, DeployStackResult> call, Optional<ComposeInput> compose) {
    ApiCall<?, DeployStackResult> request =
        cli.isSet(CliOptions.NO_BACKUP) ? call.with(ApiParameters.NO_BACKUP, true) : call;
    DeployStackResult preview = cli.send(request.dryRun());
    boolean dryRun = cli.isDryRun();
    printNotices(preview);
    LocalBindUploads uploads = LocalBindUploads.prepare(this, preview, compose);
    if (preview.outcome() == Outcome.UNCHANGED && uploads.uploaders().isEmpty()) {
      return reportUnchanged(preview);
    }
    if (dryRun || cli.printsTables()) {
      show(uploads.withSync(preview));
    }

    if (dryRun) {
      return ExitCode.SUCCESS;
    }
    if (uploads.overwritten() > 0
        && !cli.confirm("Overwrite the listed files in cluster " + cli.client().cluster() + "?")) {
      return ExitCode.FAILURE;
    }
    if (!confirmRemovals(preview)) {
      return ExitCode.FAILURE;
    }
    uploads.run();
    return awaitResult(sendChange(request).withMounts(preview.mounts()));
  }

  /**
   * The request can be slow, and it continues on the cluster if the user interrupts the command.
   */
  private DeployStackResult sendChange(ApiCall<?, DeployStackResult> request) {
    ProgressDisplay progress = new ProgressDisplay(cli.console(), cli.format());
    try (InterruptNotice _ = new InterruptNotice(progress, StackProgressWatcher.resumeHint(name))) {
      return cli.send(request);
    }
  }

  private boolean confirmRemovals(DeployStackResult preview) {
    return StackPlanText.removalQuestion(preview)
        .map(question -> cli.confirm(question + " in cluster " + cli.client().cluster() + "?"))
        .orElse(true);
  }

  private void printNotices(DeployStackResult preview) {
    preview.notices().forEach(cli::warn);
  }

  private ExitCode reportUnchanged(DeployStackResult preview) {
    if (cli.printsTables()) {
      cli.out().print(NO_CHANGES.formatted(name));
    } else {
      show(preview);
    }
    return cli.isSet(CliOptions.NO_WAIT) || cli.isDryRun() ? ExitCode.SUCCESS : watch(preview);
  }

  private void show(DeployStackResult change) {
    cli.print(change, StackPlanText.tables(change));
  }

  private ExitCode awaitResult(DeployStackResult change) {
    if (!cli.printsTables()) {
      show(change);
    } else {
      change.passwords().ifPresent(this::printPasswords);
    }
    if (cli.isSet(CliOptions.NO_WAIT)) {
      change
          .backup()
          .ifPresent(id ->
              cli.hint("The stack is updated after its backup, which is operation " + id + "."));
      change
          .pull()
          .ifPresent(id ->
              cli.hint(
                  "The stack is updated when the nodes have its images; see operation "
                      + id
                      + "."));
      return ExitCode.SUCCESS;
    }
    Optional<OperationId> backupId = change.pull().flatMap(this::awaitPull).or(change::backup);
    if (backupId.isPresent()) {
      OperationList.Item backup = new OperationWatcher(cli).follow(backupId.get());
      if (backup.state() != Operation.State.SUCCEEDED) {
        throw CliException.failed(
            "the backup before the update has failed: " + backup.message().orElse(backup.phase()));
      }
      cli.hint(
          "Saved the data first: "
              + backup.message().orElse("")
              + ". To return to it, run: pcctl stack rollback "
              + name
              + " --with-data");
    }
    return watch(change);
  }

  /** Returns the backup that follows the pull. */
  private Optional<OperationId> awaitPull(OperationId id) {
    OperationList.Item pull = new OperationWatcher(cli).follow(id);
    if (pull.state() != Operation.State.SUCCEEDED) {
      throw CliException.failed(pull.message().orElse(pull.phase()))
          .withHint("The old version keeps running. Fix the cause, then repeat the command.");
    }
    return pull.next();
  }

  /** Runs before the wait, which can fail or be interrupted. */
  private void printPasswords(SortedMap<VariableName, String> passwords) {
    cli.out().print("\n");
    passwords.forEach(
        (setting, value) -> cli.out().print("Generated " + setting + ": " + value + "\n"));
    cli.out()
        .print(
            "Save this now. Later, only an admin can read it: pcctl stack password "
                + name
                + "\n\n");
    cli.out().flush();
  }

  private ExitCode watch(DeployStackResult change) {
    StackProgressWatcher watcher =
        new StackProgressWatcher(cli.client(), cli.console(), cli.format(), name);
    return switch (goal) {
      case RUNNING -> watcher.awaitRunning(change.content());
      case STOPPED -> watcher.awaitStopped(StackProgressWatcher.TIMEOUT);
    };
  }

  /** Deploys the compose file under the given name. */
  public static ExitCode deploy(
      StackName name, ComposeInput compose, VariableValues values, Invocation cli) {
    StackSource source = fetchSource(cli.client(), name);
    VariableValues stored = new VariableValues(source.settings());
    VariableValues resolved = SettingPrompts.promptForMissing(name, compose, values, source, cli);
    if (cli.isSet(StackBuilder.BUILD)) {
      resolved =
          new StackBuilder(name, compose)
              .build(
                  resolved, stored, new ImageUploader(cli.client(), cli.console()), cli.isDryRun());
    }
    resolved = HostPortPrompt.complete(compose, resolved, stored, cli);
    ValidatedStack stack = ValidatedStack.of(compose, resolved, stored.byName());
    AcmeEmailPrompt.prompt(name, cli);
    StackChangeFlow flow = new StackChangeFlow(cli, name, Goal.RUNNING);
    ExitCode code = flow.execute(flow.deployRequest(stack), Optional.of(compose));
    if (flow.isDeployed(code)) {
      flow.printUrls(stack, stored);
      StackExtensions.notes(compose.text(), stack.file().values())
          .ifPresent(notes -> cli.out().print("\n" + notes + "\n"));
    }
    return code;
  }

  /** Sends the settings of an app, from which the manager generates its compose file. */
  public static ExitCode deployApp(
      StackName name, ApiCall<AppChange, DeployStackResult> call, Invocation cli) {
    StackChangeFlow flow = new StackChangeFlow(cli, name, Goal.RUNNING);
    ExitCode code = flow.execute(call.with(ApiParameters.STACK, name));
    if (flow.isDeployed(code)) {
      StackSource source = fetchSource(cli.client(), name);
      VariableValues stored = new VariableValues(source.settings());
      ComposeInput file =
          ComposeInput.ofApp(source.file(), source.text().getBytes(StandardCharsets.UTF_8));
      flow.printUrls(ValidatedStack.of(file, stored), stored);
    }
    return code;
  }

  /** Returns whether the URLs and notes of the stack are due. */
  private boolean isDeployed(ExitCode code) {
    return code == ExitCode.SUCCESS && cli.printsTables() && !cli.isDryRun();
  }

  private void printUrls(ValidatedStack stack, VariableValues stored) {
    StackUrls.of(stack.file(), internalPort(stored)).forEach(url -> cli.out().print(url + "\n"));
    List<String> ports = StackUrls.ports(stack.file());
    if (!ports.isEmpty()) {
      cli.out().print("Published ports: " + String.join(", ", ports) + "\n");
    }
  }

  private static int internalPort(VariableValues stored) {
    return stored
        .find(SpecStackSettings.INTERNAL_PORT)
        .map(VariableValue::reveal)
        .filter(port -> port.matches("[0-9]{1,5}"))
        .map(Integer::parseInt)
        .orElse(InternalIngress.CONTAINER_PORT);
  }

  ApiCall<?, DeployStackResult> deployRequest(ValidatedStack stack) {
    return WorkloadApi.DEPLOY_STACK
        .call(stack.toRequest(cli.console()))
        .with(ApiParameters.STACK, name);
  }

  /** Prints what deploying the compose file would change. */
  static ExitCode diff(
      StackName name, ComposeInput compose, VariableValues values, Invocation cli) {
    ValidatedStack stack =
        ValidatedStack.of(compose, values, fetchSource(cli.client(), name).settings());
    StackChangeFlow flow = new StackChangeFlow(cli, name, Goal.RUNNING);
    flow.printDiff(stack);
    return ExitCode.SUCCESS;
  }

  private void printDiff(ValidatedStack stack) {
    DeployStackResult preview = cli.send(deployRequest(stack).dryRun());
    printNotices(preview);
    if (cli.printsTables()) {
      cli.out().print(preview.diff());
    }
    if (preview.outcome() == Outcome.UNCHANGED && cli.printsTables()) {
      cli.out().print(NO_CHANGES.formatted(name));
    } else {
      show(preview);
    }
  }

  /** Returns the last deployed source of the stack and its stored settings. */
  public static StackSource fetchSource(ApiClient client, StackName name) {
    return client.send(WorkloadApi.GET_STACK_SOURCE.with(ApiParameters.STACK, name));
  }

  /** Runs a command whose first argument is the stack name. */
  public static ExitCode runNamed(
      Invocation cli, Goal goal, ApiEndpoint<NoBody, DeployStackResult> endpoint) {
    return runNamed(cli, goal, endpoint.call());
  }

  static ExitCode runNamed(Invocation cli, Goal goal, ApiCall<?, DeployStackResult> endpoint) {
    StackName name = stackName(cli);
    StackChangeFlow flow = new StackChangeFlow(cli, name, goal);
    return flow.execute(endpoint.with(ApiParameters.STACK, name));
  }

  /** Parses a stack name from the command line. */
  public static StackName parseName(String text) {
    return CliOptions.parse(text, StackName::new, "To list stacks, run: pcctl stack ls");
  }

  /** Returns the stack or app that the first argument names. */
  public static StackName stackName(Invocation cli) {
    return parseName(cli.argument(0));
  }
}
