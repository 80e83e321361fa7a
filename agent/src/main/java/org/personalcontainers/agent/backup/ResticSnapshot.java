package org.personalcontainers.agent.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.BackupList;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.spec.StackName;

/**
 * A snapshot that a cluster has made. All snapshots of a backup have the same tag {@code run}.
 *
 * @param tags the tags of the form NAME=VALUE
 */
public record ResticSnapshot(String id, String host, Instant time, Map<String, String> tags) {
  static final String TAG = "personal-containers";
  private static final Duration KEEP_ALL = Duration.ofDays(2);
  private static final int KEPT_BEFORE_RESTORES = 3;

  static ResticSnapshot of(JsonNode json) {
    Map<String, String> tags = new HashMap<>();
    json.path("tags")
        .valueStream()
        .map(tag -> tag.asText().split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> tags.put(pair[0], pair[1]));
    Instant time = OffsetDateTime.parse(json.path("time").asText()).toInstant();
    return new ResticSnapshot(json.path("id").asText(), json.path("hostname").asText(), time, tags);
  }

  public static List<String> tags(String run, Optional<StackName> stack) {
    return Stream.concat(Stream.of("run=" + run), stack.map(name -> "stack=" + name).stream())
        .toList();
  }

  /** The tags of a manifest let a list be made without reading the manifests. */
  public static List<String> tags(BackupJob.SaveManifest job, List<SavedPart> parts) {
    List<String> tags = new ArrayList<>(tags(job.run(), job.stack()));
    tags.add("manifest");
    tags.add("reason=" + job.reason().name().toLowerCase(Locale.ROOT));
    tags.add("parts=" + parts.stream().mapToInt(part -> part.snapshots().size()).sum());
    tags.add("bytes=" + parts.stream().mapToLong(SavedPart::bytes).sum());
    job.revision().ifPresent(number -> tags.add("revision=" + number));
    return tags;
  }

  private String run() {
    return tags.getOrDefault("run", "");
  }

  private BackupList.Item toBackup() {
    return new BackupList.Item(
        new BackupId(id.substring(0, 8)),
        host,
        Optional.ofNullable(tags.get("stack")).map(StackName::new),
        time,
        BackupAction.Reason.valueOf(tags.getOrDefault("reason", "").toUpperCase(Locale.ROOT)),
        Optional.ofNullable(tags.get("revision")).map(Integer::valueOf),
        Long.parseLong(tags.getOrDefault("bytes", "0")));
  }

  /** Returns the manifests whose parts are all still there. */
  private static Stream<ResticSnapshot> complete(List<ResticSnapshot> all) {
    Map<String, Long> counts =
        all.stream().collect(Collectors.groupingBy(ResticSnapshot::run, Collectors.counting()));
    return all.stream()
        .filter(it -> it.tags.containsKey("parts"))
        .filter(
            it ->
                counts.getOrDefault(it.run(), 0L)
                    > Long.parseLong(it.tags.getOrDefault("parts", "0")));
  }

  public static BackupList backups(List<ResticSnapshot> all) {
    return new BackupList(complete(all).map(ResticSnapshot::toBackup).toList());
  }

  /**
   * Returns the IDs of a cluster's snapshots that the retention does not keep, manifests first.
   *
   * @param all the snapshots, newest first
   */
  public static List<String> expired(
      List<ResticSnapshot> all, String host, BackupJob.Forget policy) {
    List<ResticSnapshot> own = all.stream().filter(it -> it.host.equals(host)).toList();
    Set<BackupId> kept = new HashSet<>();
    backups(own).backups().stream()
        .collect(Collectors.groupingBy(BackupList.Item::stack))
        .values()
        .forEach(backups -> kept(backups, policy).forEach(backup -> kept.add(backup.id())));
    Set<String> runs =
        complete(own)
            .filter(it -> kept.contains(it.toBackup().id()))
            .map(ResticSnapshot::run)
            .collect(Collectors.toSet());
    return own.stream()
        .filter(it -> !runs.contains(it.run()))
        .sorted(Comparator.comparing(it -> !it.tags.containsKey("parts")))
        .map(ResticSnapshot::id)
        .toList();
  }

  /**
   * Periods without a backup do not count, so a stack's last backups are kept after its removal.
   */
  private static Stream<BackupList.Item> kept(
      List<BackupList.Item> ofStack, BackupJob.Forget policy) {
    List<BackupList.Item> usable =
        ofStack.stream().filter(it -> it.reason() != BackupAction.Reason.RESTORE).toList();
    List<Integer> revisions =
        ofStack.getFirst().stack().map(policy.revisions()::get).orElse(List.of());
    List<BackupList.Item> beforeUpdates =
        usable.stream()
            .filter(
                it ->
                    it.reason() == BackupAction.Reason.UPDATE
                        && it.revision().filter(revisions::contains).isPresent())
            .toList();
    Function<BackupList.Item, LocalDate> day =
        it -> LocalDate.ofInstant(it.time(), policy.zone().id());
    return Stream.of(
            usable.stream()
                .filter(it -> it.time().plus(KEEP_ALL).isAfter(usable.getFirst().time())),
            newest(usable, day).limit(policy.keep().daily()),
            newest(usable, day.andThen(it -> it.with(DayOfWeek.MONDAY)))
                .limit(policy.keep().weekly()),
            newest(usable, day.andThen(it -> it.withDayOfMonth(1))).limit(policy.keep().monthly()),
            newest(beforeUpdates, BackupList.Item::revision),
            ofStack.stream()
                .filter(it -> it.reason() == BackupAction.Reason.RESTORE)
                .limit(KEPT_BEFORE_RESTORES))
        .flatMap(backups -> backups);
  }

  private static Stream<BackupList.Item> newest(
      List<BackupList.Item> backups, Function<BackupList.Item, ?> group) {
    Map<Object, BackupList.Item> first = new LinkedHashMap<>();
    backups.forEach(backup -> first.putIfAbsent(group.apply(backup), backup));
    return first.values().stream();
  }
}
