package org.personalcontainers.cli.output;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupStatus;
import org.personalcontainers.core.value.StackName;

/** Formats backups and their results. */
public final class BackupTables {
  private static final String CLUSTER = "(cluster)";

  private BackupTables() {}

  public static String time(Instant time) {
    return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT)
        .format(time.atZone(ZoneId.systemDefault()));
  }

  public static TextTable backups(List<BackupList.Item> backups, boolean withCluster) {
    int columns = withCluster ? 7 : 6;
    var rows = TextTable.builder();
    rows.add(
        List.of("BACKUP", "STACK", "TIME", "REASON", "REVISION", "SIZE", "CLUSTER")
            .subList(0, columns));
    for (BackupList.Item backup : backups) {
      String reason =
          switch (backup.reason()) {
            case SCHEDULE -> "scheduled";
            case MANUAL -> "manual";
            case UPDATE -> "before an update";
            case RESTORE -> "before a restore";
          };
      rows.add(
          List.of(
                  backup.id().value(),
                  name(backup.stack()),
                  time(backup.time()),
                  reason,
                  backup.revision().map(String::valueOf).orElse("-"),
                  ByteSizes.format(backup.bytes()),
                  backup.cluster())
              .subList(0, columns));
    }
    return rows.build();
  }

  public static String name(Optional<StackName> stack) {
    return stack.map(StackName::value).orElse(CLUSTER);
  }

  public static TextTable results(BackupStatus status, boolean withData) {
    int columns = withData ? 5 : 4;
    var rows = TextTable.builder();
    rows.add(
        List.of("STACK", "LAST BACKUP", "SIZE", "LAST PROVEN RESTORE", "DATA").subList(0, columns));
    for (BackupStatus.Target target : status.targets()) {
      rows.add(
          List.of(
                  name(target.stack()),
                  result(target.backup()),
                  target.backup().success().map(it -> ByteSizes.format(it.bytes())).orElse("-"),
                  result(target.restoreTest()),
                  target.data().isEmpty()
                      ? "only its configuration"
                      : String.join(", ", target.data()))
              .subList(0, columns));
    }
    return rows.build();
  }

  private static String result(BackupStatus.Result result) {
    return result
            .success()
            .map(it ->
                "%s (%s%s)"
                    .formatted(
                        time(it.at()),
                        HumanDurations.format(Duration.ofSeconds(it.seconds())),
                        it.sampled() ? ", a sample" : ""))
            .orElse("never")
        + (result.failure().isPresent() ? ", then FAILED" : "");
  }
}
