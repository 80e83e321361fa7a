package org.personalcontainers.manager.workload.placement;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StorageKind;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.NamedVolumes.Group;
import org.personalcontainers.core.compose.yaml.VolumeDefinitionCheck;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.compose.yaml.VolumeRewriter;
import org.personalcontainers.core.ledger.VolumeRecord;
import org.personalcontainers.core.plan.DeviceAndLanPlacement;
import org.personalcontainers.core.plan.PlacementConstraints;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.SwarmNode;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.MountStorageView;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.VolumePins;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Chooses the kind of each volume, and the node of each service that has a local one: the recorded
 * node, or else the node on which the volume exists, or else the node with the fewest volumes.
 * Services that share a volume get the same node.
 *
 * @param existing lists the volumes of the reachable nodes; called only for an unrecorded volume
 * @param isAbsent tests whether a directory on the shared volume is known not to exist
 * @param measure measures a path on the reachable nodes
 */
public record VolumePlacement(
    PlanningInput input,
    List<VolumePins.Entry> records,
    Supplier<SortedMap<NodeName, DockerVolumes>> existing,
    Predicate<HostPath> isAbsent,
    Function<HostPath, Map<NodeName, DirectorySpace>> measure) {
  public VolumePlacement {
    records = List.copyOf(records);
  }

  public static VolumePlacement of(ApiContext context, Predicate<HostPath> isAbsent) {
    PlanningInput input = context.planningInput(context.state());
    Map<Boolean, SortedMap<NodeName, DockerVolumes>> cache = new HashMap<>();
    return new VolumePlacement(
        input,
        new VolumePins(context.cluster().documents()).entries(),
        () -> cache.computeIfAbsent(false, sizes -> context.dockerVolumes(input, sizes)),
        isAbsent,
        path ->
            context
                .agents()
                .sendToAll(
                    input,
                    AgentEndpoints.GET_DIRECTORY_SPACE.with(AgentEndpoints.DIRECTORY, path),
                    Duration.ofSeconds(4)));
  }

  /** Returns a placement that queries no agent, for use on the reconciler thread. */
  public static VolumePlacement fromRecords(
      PlanningInput input,
      StackRepository repository,
      SortedMap<NodeName, DockerVolumes> existing) {
    return new VolumePlacement(
        input,
        new VolumePins(repository.documents()).entries(),
        () -> existing,
        _ -> false,
        _ -> Map.of());
  }

  /** Adds the records of the volumes that have none. */
  public VolumePlacement withDefaults(List<VolumePins.Entry> more) {
    Stream<VolumePins.Entry> added =
        more.stream()
            .filter(it -> records.stream().noneMatch(old -> old.volume().equals(it.volume())));
    return new VolumePlacement(
        input, Stream.concat(records.stream(), added).toList(), existing, isAbsent, measure);
  }

  /** Returns why the cluster cannot create block volumes, or empty if it can. */
  public static Optional<String> blockVolumeObstacle(PlanningInput input) {
    StorageSpec storage = input.spec().storage();
    if (!storage.blockVolumes().orElse(true)) {
      return Optional.of("cluster.yml sets storage.block_volumes to false");
    }
    if (input.volume(BlockVolumeName.STORE).isPresent()
        && !input.ledger().volumes().containsKey(BlockVolumeName.STORE)) {
      return Optional.of("an unmanaged Gluster volume has the name " + BlockVolumeName.STORE);
    }
    return storage.hasBlockStore()
            || storage
                .defaultVolume()
                .filter(volume -> MountStorageView.isReplicated(input, volume))
                .isPresent()
        ? Optional.empty()
        : Optional.of("the cluster has no replicated storage");
  }

  /** The file with its volumes rewritten and its services pinned. */
  public record Placed(ComposeFile file, List<String> warnings) {}

  /** A node that has a volume. */
  private record Location(String volume, NodeName node) {}

  /**
   * Places the volumes of a file that has no relative bind mounts left.
   *
   * @param withoutContent the directories for which the user has no files to upload
   */
  public Placed place(
      StackName stack,
      ComposeFile file,
      Optional<StackRevision> previous,
      Set<HostPath> withoutContent) {
    List<String> reserved = VolumeDefinitionCheck.reservedMounts(file, stack);
    if (!reserved.isEmpty()) {
      throw ApiException.invalidStack(
          reserved,
          "mount a block volume by its name in its own stack, and list devices under devices:");
    }
    List<String> warnings = new ArrayList<>(new ShareUsage(input.spec()).validate(file, stack));
    List<VolumeMount> before =
        previous.map(old -> NamedVolumes.mounts(old.stack(), stack)).orElse(List.of());
    Map<String, StorageKind> kinds =
        new StorageKindSelector(this, stack, file, before, warnings).select(withoutContent);
    var spec = input.spec();
    ComposeFile rewritten =
        VolumeRewriter.rewrite(
            file, stack, kinds, volume -> LocalBindPlan.sharedDirectory(spec, stack, volume));
    for (VolumeMount mount : VolumeMount.all(rewritten, stack)) {
      if (MountStorageView.sharedVolume(input, mount).isPresent()) {
        mount.database().ifPresent(name -> warnings.add(sharedDatabaseWarning(name, mount)));
      }
    }
    HostPathPlacement paths = new HostPathPlacement(this, stack, before);
    paths.leftBehind(file).forEach(warnings::add);
    return new Placed(
        VolumeRewriter.withShareConstraints(
            NamedVolumes.pin(rewritten, pin(stack, rewritten, paths, warnings))),
        warnings);
  }

  private static String sharedDatabaseWarning(String database, VolumeMount mount) {
    return "service %s: %s stores its data in %s on the shared volume, where a database is slow and can be corrupted; use a named volume, or move the data with: pcctl volume move %s"
        .formatted(
            mount.service().name(), database, mount.directory().orElseThrow(), mount.volume());
  }

  private Map<ServiceName, NodeName> pin(
      StackName stack, ComposeFile file, HostPathPlacement paths, List<String> warnings) {
    Predicate<VolumeMount> pinsToPath = paths.pinned(file)::contains;
    List<VolumeMount> mounts = new ArrayList<>(VolumeMount.all(file, stack));
    mounts.removeIf(mount ->
        mount.kind() != StorageKind.BLOCK
            && !NamedVolumes.needsPin(file, mount)
            && !pinsToPath.test(mount));
    boolean allRecorded =
        mounts.stream()
            .allMatch(mount ->
                mount.kind() != StorageKind.LOCAL || recorded(stack, mount.volume()).isPresent());
    SortedMap<NodeName, DockerVolumes> found =
        allRecorded ? Collections.emptySortedMap() : existing.get();
    mounts.removeIf(mount -> mount.kind() == StorageKind.LOCAL && hasDriver(found, mount.volume()));
    List<NodeName> used =
        new ArrayList<>(records.stream().flatMap(entry -> entry.node().stream()).toList());
    Map<ServiceName, NodeName> nodes = new TreeMap<>();
    for (Group group : NamedVolumes.groups(file, mounts)) {
      SortedSet<String> local = group.volumes(StorageKind.LOCAL);
      List<VolumeMount> onHost = group.mounts().stream().filter(pinsToPath).toList();

      List<Location> locations =
          local.stream().flatMap(volume -> locations(stack, volume, found)).toList();
      List<NodeName> withData =
          Stream.concat(
                  locations.stream().map(Location::node),
                  onHost.stream()
                      .flatMap(it -> paths.nodes(it, !group.constraints().isEmpty()).stream()))
              .toList();
      if (local.isEmpty() && withData.isEmpty()) {
        continue;
      }
      Optional<NodeName> chosen = choose(group, withData, used);
      if (chosen.isEmpty()) {
        warnings.add(notPinnedWarning(group));
        continue;
      }
      NodeName node = chosen.get();
      used.add(node);
      group.services().forEach(service -> nodes.put(service, node));
      if (group.constraints().isEmpty()) {
        onHost.forEach(mount -> warnings.add(HostPathPlacement.warning(mount, node)));
      }
      if (local.isEmpty()) {
        continue;
      }
      if (locations.isEmpty()) {
        input.spec().nodes().keySet().stream()
            .filter(other -> !found.containsKey(other))
            .forEach(other -> warnings.add(uncheckedNodeWarning(group, other, node)));
      }
      locations.stream()
          .filter(location -> !location.node().equals(node))
          .forEach(location -> warnings.add(otherNodeWarning(group, location, node)));
      if (!group.volumes(StorageKind.BLOCK).isEmpty()) {
        warnings.add(
            "block volume %s and its services do not fail over, because local volume %s keeps them on %s; to change its kind, run: pcctl volume move %2$s"
                .formatted(group.volumes(StorageKind.BLOCK).first(), local.first(), node));
      }
    }
    return nodes;
  }

  boolean hasNodeFor(Group group) {
    return choose(group, List.of(), List.of()).isPresent();
  }

  /** An external volume can be recorded by another stack. */
  private Optional<NodeName> recorded(StackName stack, String volume) {
    return records.stream()
        .filter(pin -> pin.volume().equals(volume))
        .min(Comparator.comparing(pin -> !pin.stack().equals(stack)))
        .flatMap(VolumePins.Entry::node);
  }

  /** The compose file does not show the driver of an external volume. */
  private static boolean hasDriver(SortedMap<NodeName, DockerVolumes> found, String name) {
    return found.values().stream()
        .flatMap(node -> node.volumes().stream())
        .anyMatch(volume -> volume.name().equals(name) && !volume.local());
  }

  /** Returns the recorded node, or else the nodes that have the volume, those that use it first. */
  private Stream<Location> locations(
      StackName stack, String name, SortedMap<NodeName, DockerVolumes> found) {
    return recorded(stack, name)
        .map(Stream::of)
        .orElseGet(() -> Stream.concat(holders(found, name, true), holders(found, name, false)))
        .map(node -> new Location(name, node));
  }

  private static Stream<NodeName> holders(
      SortedMap<NodeName, DockerVolumes> found, String name, boolean inUse) {
    return found.entrySet().stream()
        .filter(node ->
            node.getValue().volumes().stream()
                .anyMatch(volume -> volume.name().equals(name) && volume.inUse() == inUse))
        .map(Map.Entry::getKey);
  }

  /** A node that has the data is chosen even if it is down or drained. */
  private Optional<NodeName> choose(Group group, List<NodeName> withData, List<NodeName> used) {
    PlacementConstraints constraints = new PlacementConstraints(group.constraints());
    List<SwarmNode> allowed = nodes().stream().filter(constraints::allow).toList();
    return withData.stream()
        .filter(node -> allowed.stream().anyMatch(member -> member.hostname().equals(node)))
        .findFirst()
        .or(() ->
            allowed.stream()
                .filter(member -> allowed.size() == 1 || constraints.areDecidable(member))
                .min(
                    Comparator.comparing(
                            (SwarmNode member) -> !hasHostAccess(group, member.hostname()))
                        .thenComparing(member -> !isSchedulable(member))
                        .thenComparing(member -> !hasLocalFiles(member.hostname()))
                        .thenComparingInt(member -> Collections.frequency(used, member.hostname()))
                        .thenComparing(SwarmNode::hostname))
                .map(SwarmNode::hostname));
  }

  private boolean hasHostAccess(Group group, NodeName node) {
    return group.members().stream()
        .flatMap(service -> service.resources().hostAccess().stream())
        .allMatch(access -> new DeviceAndLanPlacement(input).canProvide(access, node));
  }

  private static boolean isSchedulable(SwarmNode member) {
    return member.isReady() && member.availability() == Availability.ACTIVE;
  }

  /** Without a shared volume, a stack's directories are created on the node that deploys it. */
  private boolean hasLocalFiles(NodeName node) {
    return input.ledger().volumes().values().stream().anyMatch(VolumeRecord.Local.class::isInstance)
        && input.swarm().filter(view -> view.via().equals(node)).isPresent();
  }

  /** Returns the swarm's nodes, and the nodes of the spec that are not known to have joined. */
  private List<SwarmNode> nodes() {
    List<SwarmNode> nodes = new ArrayList<>();
    input.swarm().ifPresent(view -> nodes.addAll(view.cluster().nodes().values()));
    for (NodeSpec node : input.spec().nodes().values()) {
      if (nodes.stream().noneMatch(member -> member.hostname().equals(node.name()))) {
        nodes.add(
            new SwarmNode(
                new SwarmNodeId("pending"),
                node.name(),
                node.address(),
                SwarmRole.MANAGER,
                node.availability(),
                node.labels(),
                SwarmNode.State.UNKNOWN,
                0));
      }
    }
    return nodes;
  }

  private static String notPinnedWarning(Group group) {
    return ("service %s is not pinned to a node, because no node is known to satisfy its placement"
            + " constraints, so volume %s is empty whenever the service moves; add a constraint"
            + " such as node.hostname == NODE")
        .formatted(
            group.services().first(),
            group.mounts().stream()
                .filter(it -> it.kind() != StorageKind.BLOCK)
                .findFirst()
                .orElseThrow()
                .volume());
  }

  private static String uncheckedNodeWarning(Group group, NodeName unchecked, NodeName chosen) {
    return ("service %s gets a new volume %s on %s, but %s is unreachable and may have data in a"
            + " volume of that name; if it does, set the constraint node.hostname == %4$s")
        .formatted(
            group.services().first(), group.volumes(StorageKind.LOCAL).first(), chosen, unchecked);
  }

  private String otherNodeWarning(Group group, Location location, NodeName chosen) {
    String prefix =
        "service %s runs on %s and does not see the data that volume %s has on %s"
            .formatted(group.services().first(), chosen, location.volume(), location.node());
    return nodes().stream().anyMatch(member -> member.hostname().equals(location.node()))
        ? prefix + "; to use that data, set the constraint node.hostname == " + location.node()
        : prefix + ", which is no longer in the cluster; restore the data from a backup";
  }
}
