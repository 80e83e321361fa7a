package org.personalcontainers.manager.monitoring.health.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.StorageHealth;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.status.BrickContent;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.BrickLocation;

/**
 * Combines what all nodes report about one volume.
 *
 * @param bricks empty unless it is a Gluster volume that was created
 * @param views the volume as reported by each node whose glusterd responded
 */
public record VolumeState(
    HealthInput input, VolumeSpec spec, List<BrickLocation> bricks, List<GlusterVolume> views) {
  public static List<VolumeState> all(HealthInput input) {
    return input.cluster().spec().storage().volumes().values().stream()
        .map(spec -> of(input, spec))
        .toList();
  }

  private static VolumeState of(HealthInput input, VolumeSpec spec) {
    if (!(input.cluster().ledger().volumes().get(spec.name())
        instanceof VolumeRecord.Created created)) {
      return new VolumeState(input, spec, List.of(), List.of());
    }
    return new VolumeState(
        input,
        spec,
        created.bricks(),
        input.cluster().statuses().values().stream()
            .flatMap(status -> status.volumes().ifKnown().stream())
            .flatMap(volumes -> Stream.ofNullable(volumes.get(spec.name())))
            .filter(volume -> volume.id().equals(created.id()))
            .toList());
  }

  public VolumeName name() {
    return spec.name();
  }

  public EventSubject subject() {
    return EventSubject.Kind.VOLUME.named(spec.name());
  }

  public boolean isLocal() {
    return input.cluster().ledger().volumes().get(name()) instanceof VolumeRecord.Local;
  }

  /** Returns the bricks that have all files, apart from those that are pending heal. */
  public List<BrickLocation> completeBricks() {
    return input.cluster().ledger().volumes().get(name()) instanceof VolumeRecord.Created created
        ? bricks.stream().filter(created.brickChanges()::isTrusted).toList()
        : List.of();
  }

  /** Returns whether no other node has the files that this node stores. An arbiter has none. */
  public boolean hasOnlyCopyOn(NodeName node) {
    if (input.cluster().ledger().volumes().get(name()) instanceof VolumeRecord.Local local) {
      return local.created().containsKey(node);
    }
    return completeBricks().stream()
        .map(BrickLocation::node)
        .filter(holder -> !spec.arbiter().equals(Optional.of(holder)))
        .toList()
        .equals(List.of(node));
  }

  /** Returns whether all nodes that report the volume agree on this state. */
  public boolean is(GlusterVolume.State state) {
    return !views.isEmpty() && views.stream().allMatch(view -> view.state() == state);
  }

  /** A brick can run without its glusterd, so an unknown state alone does not count. */
  public boolean isDown(BrickLocation brick) {
    if (isDirectoryLost(brick)) {
      return true;
    }
    return !isReportedAs(brick, Brick.State.ONLINE)
        && (isReportedAs(brick, Brick.State.OFFLINE)
            || (isReportedAs(brick, Brick.State.UNKNOWN)
                && input.cluster().status(brick.node()).isEmpty()));
  }

  /** A brick process can outlive its disk. */
  private boolean isDirectoryLost(BrickLocation brick) {
    return input
        .cluster()
        .known(brick.node(), NodeStatus::bricks)
        .filter(roots ->
            Stream.ofNullable(roots.get(name()))
                .noneMatch(
                    root -> root.bricks().get(brick.number()) instanceof BrickContent.Claimed))
        .isPresent();
  }

  private boolean isReportedAs(BrickLocation location, Brick.State state) {
    return views.stream()
        .flatMap(view -> view.bricks().stream())
        .anyMatch(brick ->
            brick.state() == state
                && brick.path().equals(location.path())
                && brick.host().equals(input.cluster().ledger().peers().get(location.node())));
  }

  public Optional<StorageHealth.BrickHealth> health(BrickLocation brick) {
    return input
        .health(brick.node())
        .flatMap(health -> health.storage().flatMap(Fact::ifKnown))
        .stream()
        .flatMap(storage -> storage.bricks().stream())
        .filter(health -> health.volume().equals(name()) && health.path().equals(brick.path()))
        .findFirst();
  }

  public Stream<StorageHealth.BrickHealth> brickHealth() {
    return bricks.stream().flatMap(brick -> health(brick).stream());
  }

  /** Returns the number of files that are pending heal, without those that are being written. */
  public int backlog() {
    return brickHealth().mapToInt(brick -> brick.backlog().files()).max().orElse(0);
  }

  /** Returns the backlog, unless Gluster counts no files. The bricks' indexes can be outdated. */
  public int pendingFiles() {
    return views.stream().allMatch(GlusterVolume::isHealed) ? 0 : backlog();
  }

  /** Lists paths within the volume. Containers choose them, so they can contain any character. */
  public static String describePaths(List<String> paths, int total) {
    List<String> first = paths.stream().limit(3).toList();
    return first.stream()
            .map(path -> path.length() > 100 ? path.substring(0, 100) + "..." : path)
            .map(path -> '"' + path.replaceAll("\\p{C}", "?") + '"')
            .collect(Collectors.joining(", "))
        + (total > first.size() ? " and " + (total - first.size()) + " more" : "");
  }

  public static String join(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(Collectors.joining(", "));
  }

  public static String files(int count) {
    return count == 1 ? "1 file" : count + " files";
  }
}
