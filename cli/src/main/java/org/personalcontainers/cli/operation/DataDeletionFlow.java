package org.personalcontainers.cli.operation;

import java.util.Optional;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.control.OperationList;

/** Previews the deletion of named volumes, asks for confirmation, and follows the operation. */
public record DataDeletionFlow(Invocation cli) {
  /** Returns the exit code if this is a dry run or the user declines. */
  public Optional<ExitCode> confirm(OperationList.Item preview, String question) {
    if (cli.isDryRun()) {
      OperationText.print(preview, "Would permanently " + preview.description() + ".", cli);
      return Optional.of(ExitCode.SUCCESS);
    }
    cli.warn("this will permanently " + preview.description());
    return cli.confirm(question + " in cluster " + cli.client().cluster() + "?")
        ? Optional.empty()
        : Optional.of(ExitCode.FAILURE);
  }

  /** The confirmation covers only the data that the user has seen. */
  public ExitCode run(ApiCall<?, OperationList.Item> call, OperationList.Item preview) {
    OperationList.Item started = cli.send(call);
    OperationWatcher watcher = new OperationWatcher(cli);
    return started.deletes().equals(preview.deletes())
        ? watcher.watchConfirmed(started.id())
        : watcher.watch(started.id());
  }
}
