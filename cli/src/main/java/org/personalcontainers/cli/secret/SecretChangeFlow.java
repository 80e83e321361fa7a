package org.personalcontainers.cli.secret;

import java.util.Comparator;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.declaration.CliCommand;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.StackProgressWatcher;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.api.workload.SecretList;
import org.personalcontainers.core.api.workload.SetSecretRequest;
import org.personalcontainers.core.api.workload.SetSecretResult;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/** Sets the value of a secret and waits until the stacks that use it are running again. */
record SecretChangeFlow(Invocation cli) {
  static CliCommand command(String synopsis) {
    return CliCommand.change(synopsis)
        .with(SecretInput::addOptions)
        .argument("NAME", "Secret name: letters and digits, with . - or _ between them");
  }

  /** Creates or updates a secret. A random value never replaces an existing one. */
  static ExitCode set(Invocation cli) {
    SecretName name = parseName(cli);
    return SecretInput.isRandom(cli)
        ? createRandom(name, cli)
        : execute(name, SecretApi.SET_SECRET.with(ApiParameters.SECRET, name), cli);
  }

  /** The manager rejects the request if the secret exists, so no confirmation is needed. */
  private static ExitCode createRandom(SecretName name, Invocation cli) {
    SetSecretRequest request = SecretInput.readRequest(name.value(), cli);
    return new SecretChangeFlow(cli)
        .send(
            SecretApi.SET_SECRET
                .call(request)
                .with(ApiParameters.SECRET, name)
                .with(ApiParameters.CREATE_ONLY, true));
  }

  static ExitCode rotate(Invocation cli) {
    SecretName name = parseName(cli);
    return execute(name, SecretApi.ROTATE_SECRET.with(ApiParameters.SECRET, name), cli);
  }

  /**
   * An interactive user confirms before entering the value. A script needs no confirmation if the
   * value is unchanged.
   */
  private static ExitCode execute(
      SecretName name, ApiCall<SetSecretRequest, SetSecretResult> call, Invocation cli) {
    boolean interactive = cli.console().isTerminal();
    if (interactive && !new SecretChangeFlow(cli).confirmOverwrite(name, () -> true)) {
      return ExitCode.FAILURE;
    }
    SetSecretRequest request = SecretInput.readRequest(name.value(), cli);
    SecretChangeFlow flow = new SecretChangeFlow(cli);
    boolean confirmed =
        interactive || flow.confirmOverwrite(name, () -> flow.wouldChange(call.withBody(request)));
    return confirmed ? flow.send(call.withBody(request)) : ExitCode.FAILURE;
  }

  /** Asks for confirmation, because the previous value cannot be restored. */
  private boolean confirmOverwrite(SecretName name, BooleanSupplier overwrites) {
    if (cli.isDryRun() || cli.isSet(CliOptions.YES)) {
      return true;
    }
    return cli.send(SecretApi.LIST_SECRETS).secrets().stream()
        .filter(secret -> secret.name().equals(name) && overwrites.getAsBoolean())
        .findFirst()
        .map(secret -> cli.confirm(question(secret)))
        .orElse(true);
  }

  private String question(SecretList.Secret secret) {
    String stacks =
        secret.stacks().stream().map(StackName::value).collect(Collectors.joining(", "));
    return "Cluster %s already has secret %s%s. Its current value will be lost. Continue?"
        .formatted(
            cli.client().cluster(), secret.name(), stacks.isEmpty() ? "" : ", used by " + stacks);
  }

  private boolean wouldChange(ApiCall<SetSecretRequest, SetSecretResult> call) {
    return cli.send(call.dryRun()).outcome() != Outcome.UNCHANGED;
  }

  static SecretName parseName(Invocation cli) {
    return CliOptions.parse(cli.argument(0), SecretName::new);
  }

  private ExitCode send(ApiCall<SetSecretRequest, SetSecretResult> call) {
    boolean dryRun = cli.isDryRun();
    SetSecretResult change = cli.sendOrPreview(call);
    cli.print(change, table(change));
    return dryRun || cli.isSet(CliOptions.NO_WAIT) ? ExitCode.SUCCESS : watch(change);
  }

  private static TextTable table(SetSecretResult change) {
    var rows = TextTable.builder();
    rows.add(change.secret() + " " + describeOutcome(change));
    for (SetSecretResult.UpdatedStack updated : change.stacks()) {
      String services =
          updated.services().stream()
              .map(service -> updated.stack() + "_" + service)
              .collect(Collectors.joining(", "));
      rows.add("  updating " + (services.isEmpty() ? updated.stack() : services));
    }
    for (StackName stack : change.deferred()) {
      rows.add("  " + stack + " will use the new value when it is next deployed or started");
    }
    return rows.build();
  }

  private static String describeOutcome(SetSecretResult change) {
    return switch (change.outcome()) {
      case CHANGED -> "saved";
      case UNCHANGED -> "unchanged";
      case DRY_RUN -> "would be saved";
    };
  }

  /** Watches the stacks one at a time; the cluster updates them independently. */
  private ExitCode watch(SetSecretResult change) {
    return change.stacks().stream()
        .map(this::watch)
        .filter(code -> code != ExitCode.SUCCESS)
        .min(Comparator.comparingInt(ExitCode::number))
        .orElse(ExitCode.SUCCESS);
  }

  /**
   * If a stack was redeployed in the meantime, reports that and continues with the other stacks.
   */
  private ExitCode watch(SetSecretResult.UpdatedStack updated) {
    try {
      return new StackProgressWatcher(cli.client(), cli.console(), cli.format(), updated.stack())
          .awaitRunning(updated.content());
    } catch (CliException error) {
      cli.console().error(updated.stack() + ": " + error.getMessage());
      return error.code();
    }
  }
}
