package org.personalcontainers.lab.real;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.personalcontainers.core.value.NodeName;

/**
 * A lab of real nodes. All state is on disk, so several processes can use one lab, and the lab
 * survives a crash of any of them.
 */
public final class RealLab implements AutoCloseable {
  /** The system property that gives new nodes faster disks. A crash of the host damages those. */
  public static final String FAST_DISKS = "lab.fastDisks";

  private final LabHome home;
  private final LabDirectory directory;
  private final LabDockerEngine engine;
  private final DiskPool pool;
  private final ProgressReporter progress;

  private RealLab(LabHome home, LabName name, ProgressReporter progress) {
    this.home = home;
    this.directory = home.lab(name);
    this.engine = new LabDockerEngine(home);
    this.pool = new DiskPool(home);
    this.progress = progress;
  }

  public static RealLab of(LabHome home, LabName name, ProgressReporter progress) {
    return new RealLab(home, name, progress);
  }

  public LabName name() {
    return directory.name();
  }

  /**
   * Creates the missing nodes and plain hosts, and boots those that are off. The system property
   * {@code lab.docker} selects their Docker version.
   */
  public void up(int nodes, Collection<NodeName> plainHosts) {
    up(new LabLayout(nodes, List.copyOf(plainHosts)));
  }

  public void up(LabLayout layout) {
    up(layout, Optional.empty());
  }

  /** The sizes apply to all nodes that are created or wiped from now on. */
  public void useDiskSizes(DiskSizes sizes) {
    upWithoutNodes();
    directory.save(sizes);
  }

  /** A Docker version applies to all nodes that are created or wiped from now on. */
  public void up(LabLayout layout, Optional<LabDockerVersion> docker) {
    upWithoutNodes();
    docker
        .or(() ->
            Optional.ofNullable(System.getProperty("lab.docker")).map(LabDockerVersion::parse))
        .ifPresent(directory::save);
    layout.assignSlots(directory);
    List<RealNode> stopped = nodes().stream().filter(node -> !node.isRunning()).toList();
    createDisks(stopped.stream().filter(node -> !node.disks().exist()).toList());
    if (!stopped.isEmpty()) {
      progress.report("Booting " + names(stopped) + ".");
    }
    bootAll(stopped, BrickDiskState.ATTACHED);
  }

  /** Creates and boots more nodes. Nodes that are off stay off. */
  public List<RealNode> addNodes(int count) {
    List<NodeName> existing = nodes().stream().map(RealNode::name).toList();
    long present = nodes().stream().filter(node -> node.kind() == NodeKind.NODE).count();
    new LabLayout((int) present + count, List.of()).assignSlots(directory);
    List<RealNode> added =
        nodes().stream().filter(node -> !existing.contains(node.name())).toList();
    createDisks(added);
    bootAll(added, BrickDiskState.ATTACHED);
    return added;
  }

  /** Creates only the lab's network, for containers that need no node. */
  void upWithoutNodes() {
    HostPrerequisites.ensure(progress);
    try (LabLock _ = LabLock.home(home, progress)) {
      register();
      network().create();
    }
  }

  private void register() {
    LabRegistry labs = new LabRegistry(home, engine, pool, progress);
    labs.open();
    labs.removeOrphans();
    labs.assignSubnet(directory);
  }

  /**
   * Makes this process the lab's owner. After it exits, the lab is removed when the next lab is
   * created.
   */
  public void bindToCurrentProcess() {
    HostPrerequisites.requireRoot();
    directory.save(OwnerProcess.current());
  }

  /** Removes the lab with its nodes, disks and network. */
  public void down() {
    HostPrerequisites.requireRoot();
    try (LabLock _ = LabLock.home(home, progress)) {
      LabRegistry labs = new LabRegistry(home, engine, pool, progress);
      labs.open();
      labs.remove(directory);
      labs.closeIfEmpty();
    }
  }

  @Override
  public void close() {
    down();
  }

  public boolean exists() {
    return directory.subnet().isPresent();
  }

  public List<RealNode> nodes() {
    LabSubnet subnet = subnet();
    return directory.nodes().stream()
        .map(slot -> new RealNode(home, name(), slot, subnet))
        .toList();
  }

  public RealNode node(String name) {
    return node(new NodeName(name));
  }

  public RealNode node(NodeName name) {
    List<RealNode> all = nodes();
    return all.stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new LabException.InvalidRequestException(
                "lab " + name() + " has no node " + name + "; its nodes are: " + names(all)));
  }

  /** Returns the status table. */
  public String status() {
    return Parallel.map(nodes(), node -> new LabStatusRow(node, directory).format()).stream()
        .collect(Collectors.joining("", LabStatusRow.HEADER, ""));
  }

  /** Cuts the power of all given nodes at once, without flushing disks or closing connections. */
  public void kill(Collection<NodeName> names) {
    List<RealNode> targets = names.stream().distinct().map(this::node).toList();
    targets.forEach(RealNode::requireRunning);
    try (LabLock _ = LabLock.network(directory)) {
      new PowerCut(network()).apply(targets);
    }
  }

  public SystemState boot(NodeName name, BrickDiskState brickDisk) {
    return boot(List.of(name), brickDisk).getFirst();
  }

  /** Boots the nodes at the same time, as after a power cut. */
  public List<SystemState> boot(Collection<NodeName> names, BrickDiskState brickDisk) {
    List<RealNode> nodes = names.stream().map(this::node).toList();
    nodes.forEach(RealNode::requireOff);
    return bootAll(nodes, brickDisk);
  }

  /** Attaches the brick disk to a node that was booted without it. */
  public void attach(NodeName name) {
    RealNode node = node(name);
    node.requireRunning();
    node.attachBrick();
  }

  public void disconnect(NodeName name) {
    directory.add(new Partition.FromAll(node(name).name()));
    applyPartitions();
  }

  public void disconnect(NodeName name, NodeName from) {
    directory.add(Partition.between(node(name).name(), node(from).name()));
    applyPartitions();
  }

  /** Removes all partitions that involve the node. */
  public void reconnect(NodeName name) {
    NodeName existing = node(name).name();
    directory.partitions().stream()
        .filter(partition -> partition.involves(existing))
        .forEach(directory::remove);
    applyPartitions();
  }

  public void reconnect(NodeName name, NodeName from) {
    directory.remove(Partition.between(node(name).name(), node(from).name()));
    applyPartitions();
  }

  /**
   * Applies a netem profile. If the host's kernel does not support it, restores the previous one.
   */
  public void slow(NodeName name, NetemProfile profile) {
    RealNode node = node(name);
    node.requireRunning();
    Optional<NetemProfile> previous = directory.netemProfile(name);
    directory.slow(name, profile);
    try {
      network().applyNetemProfile(node);
    } catch (LabException e) {
      previous.ifPresentOrElse(
          old -> directory.slow(name, old), () -> directory.clearNetemProfile(name));
      network().applyNetemProfile(node);
      throw e;
    }
  }

  public void restoreSpeed(NodeName name) {
    RealNode node = node(name);
    directory.clearNetemProfile(name);
    network().applyNetemProfile(node);
  }

  /** Fills the disk that holds the directory and returns the path of the filler file. */
  public String fill(NodeName name, String path) {
    return DiskFiller.fill(node(name), path);
  }

  /**
   * Replaces the system disk and the brick disk with new ones. The name and address stay the same.
   */
  public void wipe(NodeName name) {
    changeDisks(
        name,
        node -> {
          node.disks().create(baseImageFor(node), directory.diskSizes());
          node.disks().disableGlusterd();
        });
  }

  /** Replaces the system disk with a new one and keeps the brick disk. */
  public void replaceSystemDisk(NodeName name) {
    changeDisks(
        name,
        node -> {
          node.disks().replaceSystem(baseImageFor(node), directory.diskSizes());
          node.disks().disableGlusterd();
        });
  }

  /** Flushes the system disk and takes a snapshot of it. */
  public void snapshot(NodeName name) {
    RealNode node = node(name);
    if (node.isRunning()) {
      node.output("sync", "-f", "/");
    }
    node.disks().takeSnapshot();
  }

  /** Restores the snapshot of the system disk. The brick disk is unchanged. */
  public void rewind(NodeName name) {
    if (!node(name).disks().hasSnapshot()) {
      throw new LabException.InvalidRequestException(
          name + " has no snapshot; to take one, run: ./pcctl lab snapshot " + name);
    }
    changeDisks(name, node -> node.disks().rewind());
  }

  /** Powers the node off for the change, and boots it again if it was running. */
  private void changeDisks(NodeName name, Consumer<RealNode> change) {
    RealNode node = node(name);
    boolean wasRunning = node.isRunning();
    if (wasRunning) {
      kill(List.of(name));
    }
    change.accept(node);
    if (wasRunning) {
      boot(name, BrickDiskState.ATTACHED);
    }
  }

  private List<SystemState> bootAll(List<RealNode> stopped, BrickDiskState brickDisk) {
    if (!stopped.stream().allMatch(RealNode::isVm)) {
      image(CpuArchitecture.ofHost()).ensureBootImage(progress);
    }
    Parallel.forEach(stopped, node -> node.start(brickDisk));
    applyPartitions();
    List<SystemState> states = Parallel.map(stopped, RealNode::awaitBooted);
    stopped.stream()
        .filter(node -> directory.netemProfile(node.name()).isPresent())
        .forEach(network()::applyNetemProfile);
    return states;
  }

  private void applyPartitions() {
    try (LabLock _ = LabLock.network(directory)) {
      network().apply(running());
    }
  }

  private void createDisks(List<RealNode> nodes) {
    Parallel.forEach(nodes, node -> node.disks().create(baseImageFor(node), directory.diskSizes()));
  }

  private Path baseImageFor(RealNode node) {
    Optional<VmSettings> vm = node.slot().vm();
    NodeImage image = image(vm.map(VmSettings::architecture).orElseGet(CpuArchitecture::ofHost));
    try (LabLock _ = LabLock.home(home, progress)) {
      vm.ifPresent(settings -> HostPrerequisites.ensureQemu(settings, progress));
      image.ensureBuilt(progress);
      return switch (node.kind()) {
        case NODE ->
            image.withPackages(
                directory.dockerVersion().orElse(LabDockerVersion.V26),
                node.isVm(),
                BuiltPackages.fromCheckout(),
                progress);
        case PLAIN_HOST -> image.plain();
      };
    }
  }

  private NodeImage image(CpuArchitecture architecture) {
    return new NodeImage(home, architecture);
  }

  private List<RealNode> running() {
    return nodes().stream().filter(RealNode::isRunning).toList();
  }

  private LabNetwork network() {
    return new LabNetwork(engine, directory, subnet());
  }

  private LabSubnet subnet() {
    HostPrerequisites.requireRoot();
    return directory
        .subnet()
        .orElseThrow(() ->
            new LabException.InvalidRequestException(
                "lab " + name() + " does not exist; to create it, run: ./pcctl lab up --bare"));
  }

  private static String names(List<RealNode> nodes) {
    return String.join(", ", nodes.stream().map(node -> node.name().value()).toList());
  }
}
