package org.personalcontainers.cli.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.personalcontainers.cli.client.ApiGetCommand;
import org.personalcontainers.cli.output.BackupTables;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.BackupStatus;
import org.personalcontainers.core.api.NoBody;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code pcctl backup ls}. */
final class BackupListCommand implements ApiGetCommand<BackupStatus> {
  @Override
  public CommandSpec spec() {
    return ApiGetCommand.helpPage(
        "pcctl backup ls [--output FORMAT]",
        List.of(
            "Each stack has its own backups. The row (cluster) has cluster.yml, the users, the secrets,",
            "the certificates and the shared files that belong to no stack."),
        List.of("pcctl backup ls"));
  }

  @Override
  public ApiCall<NoBody, BackupStatus> request(ParseResult args) {
    return ApiEndpoints.GET_BACKUP_STATUS.with(ApiParameters.COVERAGE, true);
  }

  @Override
  public List<TextTable> tables(BackupStatus status) {
    String summary =
        status
            .settings()
            .map(
                it ->
                    "Repository %s; next backup: %s"
                        .formatted(
                            it.repository(),
                            status
                                .nextBackup()
                                .map(BackupTables::time)
                                .orElse(it.paused() ? "paused" : "never")))
            .orElse("Backups are not set up. To set them up, run: pcctl backup init REPOSITORY");
    List<List<String>> missing = new ArrayList<>();
    status
        .notCovered()
        .forEach(it -> missing.add(List.of(BackupTables.name(it.stack()), it.name(), it.reason())));
    List<List<String>> problems = new ArrayList<>();
    for (BackupStatus.Target target : status.targets()) {
      Stream.of(
              target.backup().failure().map(it -> "the backup failed: " + it.message()).stream(),
              target
                  .restoreTest()
                  .failure()
                  .map(it -> "the restore test failed: " + it.message())
                  .stream(),
              target.backup().success().stream().flatMap(it -> it.warnings().stream()))
          .flatMap(lines -> lines)
          .forEach(line -> problems.add(List.of(BackupTables.name(target.stack()), line)));
    }
    return List.of(
        new TextTable(List.of(List.of(summary))),
        BackupTables.results(status, true),
        table(missing, "STACK", "NOT COVERED", "REASON"),
        table(problems, "STACK", "PROBLEM"));
  }

  private static TextTable table(List<List<String>> rows, String... headings) {
    return new TextTable(
        rows.isEmpty()
            ? rows
            : Stream.concat(Stream.of(List.of(headings)), rows.stream()).toList());
  }
}
