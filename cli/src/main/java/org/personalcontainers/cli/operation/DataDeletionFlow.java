package org.personalcontainers.cli.operation;

import java.util.Optional;
import org.personalcontainers.cli.change.ConfirmationPrompt;
import org.personalcontainers.cli.client.ApiClient;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.OperationList;
import picocli.CommandLine.ParseResult;

/** Previews the deletion of named volumes, asks for confirmation, and follows the operation. */
public record DataDeletionFlow(ApiClient client, ParseResult args, CliConsole console) {
  /** Returns the exit code if this is a dry run or the user declines. */
  public Optional<ExitCode> confirm(OperationList.Item preview, String question) {
    if (CliOptions.isSet(args, CliOptions.DRY_RUN)) {
      OperationText.print(
          preview, "Would permanently " + preview.description() + ".", args, console);
      return Optional.of(ExitCode.SUCCESS);
    }
    console.warn("this will permanently " + preview.description());
    return ConfirmationPrompt.confirm(
                question + " in cluster " + client.cluster() + "?", args, console)
            == ConfirmationPrompt.Choice.YES
        ? Optional.empty()
        : Optional.of(ExitCode.FAILURE);
  }

  /** The confirmation covers only the data that the user has seen. */
  public ExitCode run(ApiCall<?, OperationList.Item> call, OperationList.Item preview) {
    OperationList.Item started = client.send(call);
    OperationWatcher watcher = new OperationWatcher(client, args, console);
    return started.description().equals(preview.description())
        ? watcher.watchConfirmed(started.id())
        : watcher.watch(started.id());
  }
}
