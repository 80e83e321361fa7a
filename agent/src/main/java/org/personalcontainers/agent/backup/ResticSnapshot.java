package org.personalcontainers.agent.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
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
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.backup.BackupKey;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.json.BackupResults;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.BackupJob;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.StackName;

/**
 * A snapshot that a cluster has made. All snapshots of a backup have the same tag {@code run}.
 *
 * @param tags the tags of the form NAME=VALUE
 */
public record ResticSnapshot(String id, String host, Instant time, Map<String, String> tags) {
  static final String TAG = "personal-containers";
  private static final Duration KEEP_ALL = Duration.ofDays(2);
  private static final int KEPT_BEFORE_RESTORES = 3;

  private static final String SIGNATURE = "signature";

  /** Other and longer tags are dropped, so that a forged snapshot needs no more memory. */
  private static final Set<String> NAMES =
      Set.of("run", "stack", "reason", "parts", "bytes", "revision", "time", "sha256", SIGNATURE);

  private static final int MAX_LENGTH = 100;

  /** Only the signed tag has a time that can be trusted. */
  static ResticSnapshot of(JsonNode json) {
    Map<String, String> tags = new HashMap<>();
    json.path("tags")
        .valueStream()
        .map(tag -> tag.asText().split("=", 2))
        .filter(
            pair -> pair.length == 2 && NAMES.contains(pair[0]) && pair[1].length() <= MAX_LENGTH)
        .forEach(pair -> tags.put(pair[0], pair[1]));
    String millis = tags.getOrDefault("time", "");
    Instant time = Instant.ofEpochMilli(millis.matches("[0-9]{1,15}") ? Long.parseLong(millis) : 0);
    String host = json.path("hostname").asText();
    return new ResticSnapshot(
        json.path("id").asText(), host.length() > MAX_LENGTH ? "" : host, time, tags);
  }

  public static List<String> tags(String run, Optional<StackName> stack) {
    return Stream.concat(Stream.of("run=" + run), stack.map(name -> "stack=" + name).stream())
        .toList();
  }

  /** The tags of a manifest let a list be made without reading the manifests. */
  public static List<String> tags(
      BackupJob.SaveManifest job, ContentHash file, Instant time, String host, BackupKey key) {
    List<SavedPart> parts = BackupResults.savedParts(job);
    Map<String, String> tags = new TreeMap<>();
    tags.put("run", job.run());
    job.stack().ifPresent(name -> tags.put("stack", name.value()));
    tags.put("reason", job.reason().name().toLowerCase(Locale.ROOT));
    tags.put(
        "parts", String.valueOf(parts.stream().mapToInt(part -> part.snapshots().size()).sum()));
    tags.put("bytes", String.valueOf(parts.stream().mapToLong(SavedPart::savedBytes).sum()));
    job.revision().ifPresent(number -> tags.put("revision", number.toString()));
    tags.put("time", String.valueOf(time.toEpochMilli()));
    tags.put("sha256", file.value());
    tags.put(SIGNATURE, signature(tags, host, key));
    return Stream.concat(
            Stream.of("manifest"),
            tags.entrySet().stream().map(tag -> tag.getKey() + "=" + tag.getValue()))
        .toList();
  }

  /** Each text has its length, so that no two sets of tags give the same message. */
  static String signature(Map<String, String> tags, String host, BackupKey key) {
    return key.sign(
        Stream.concat(
                Stream.of(host),
                new TreeMap<>(tags)
                    .entrySet().stream()
                        .filter(tag -> !tag.getKey().equals(SIGNATURE))
                        .flatMap(tag -> Stream.of(tag.getKey(), tag.getValue())))
            .map(text -> text.length() + ":" + text)
            .collect(Collectors.joining()));
  }

  private boolean isManifest() {
    return tags.containsKey("parts");
  }

  private boolean isSignedBy(BackupKey key) {
    return signature(tags, host, key).equals(tags.get(SIGNATURE));
  }

  private String run() {
    return tags.getOrDefault("run", "");
  }

  private BackupList.Item toBackup() {
    return new BackupList.Item(
        new BackupId(run().substring(0, 8)),
        host,
        Optional.ofNullable(tags.get("stack")).map(StackName::new),
        time,
        BackupAction.Reason.valueOf(tags.getOrDefault("reason", "").toUpperCase(Locale.ROOT)),
        Optional.ofNullable(tags.get("revision")).map(Integer::valueOf),
        Long.parseLong(tags.getOrDefault("bytes", "0")));
  }

  /**
   * Returns the signed manifests whose parts are all still there, each with the copies of its tags.
   * A backup from the future comes last, because its clock was wrong.
   */
  private static List<List<ResticSnapshot>> complete(
      List<ResticSnapshot> all, BackupKey key, Instant now) {
    Map<String, Long> counts =
        all.stream()
            .filter(it -> !it.isManifest())
            .collect(Collectors.groupingBy(ResticSnapshot::run, Collectors.counting()));
    return all.stream()
        .filter(it -> it.isManifest() && it.isSignedBy(key))
        .filter(it ->
            counts.getOrDefault(it.run(), 0L) >= Long.parseLong(it.tags.getOrDefault("parts", "0")))
        .sorted(
            Comparator.comparing((ResticSnapshot it) -> !Schedule.isInFuture(it.time, now))
                .thenComparing(ResticSnapshot::time)
                .reversed())
        .collect(
            Collectors.groupingBy(ResticSnapshot::tags, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .toList();
  }

  public static RepositoryListing list(List<ResticSnapshot> all, BackupKey key, Instant now) {
    List<BackupList.Item> backups = new ArrayList<>();
    List<RepositoryListing.ManifestFile> files = new ArrayList<>();
    for (List<ResticSnapshot> copies : complete(all, key, now)) {
      backups.add(copies.getFirst().toBackup());
      files.add(
          new RepositoryListing.ManifestFile(
              backups.getLast().id(),
              new ContentHash(copies.getFirst().tags.getOrDefault("sha256", "")),
              copies.stream().map(ResticSnapshot::id).toList()));
    }
    return new RepositoryListing(
        backups,
        files,
        (int) all.stream().filter(it -> it.isManifest() && !it.isSignedBy(key)).count());
  }

  /**
   * Returns the IDs of a cluster's snapshots that the retention does not keep, manifests first.
   * Backups with another key or from the future are kept, and displace none.
   */
  public static List<String> expired(
      List<ResticSnapshot> all, String host, BackupKey key, BackupJob.Forget policy, Instant now) {
    List<ResticSnapshot> own = all.stream().filter(it -> it.host.equals(host)).toList();
    List<ResticSnapshot> manifests =
        complete(own, key, now).stream()
            .map(List::getFirst)
            .filter(it -> !Schedule.isInFuture(it.time, now))
            .toList();
    Set<BackupId> kept = new HashSet<>();
    manifests.stream()
        .map(ResticSnapshot::toBackup)
        .collect(Collectors.groupingBy(BackupList.Item::stack))
        .values()
        .forEach(backups -> kept(backups, policy).forEach(backup -> kept.add(backup.id())));
    Set<String> runs =
        Stream.concat(
                manifests.stream().filter(it -> kept.contains(it.toBackup().id())),
                own.stream()
                    .filter(it ->
                        it.isManifest()
                            && (!it.isSignedBy(key) || Schedule.isInFuture(it.time, now))))
            .map(ResticSnapshot::run)
            .collect(Collectors.toSet());
    return own.stream()
        .filter(it -> !runs.contains(it.run()))
        .sorted(Comparator.comparing(it -> !it.isManifest()))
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
            .filter(it ->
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
