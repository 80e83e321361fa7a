package org.personalcontainers.lab.real;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.personalcontainers.core.value.NodeName;

/**
 * The state of a lab, stored in small files. Nothing is cached, so that any process can continue.
 */
record LabDirectory(LabName name, Path path) {
  Optional<LabSubnet> subnet() {
    return HostFiles.read(path.resolve("subnet"))
        .map(text -> new LabSubnet(Integer.parseInt(text)));
  }

  void save(LabSubnet subnet) {
    HostFiles.write(path.resolve("subnet"), Integer.toString(subnet.number()));
  }

  Optional<LabDockerVersion> dockerVersion() {
    return HostFiles.read(path.resolve("docker")).map(LabDockerVersion::parse);
  }

  void save(LabDockerVersion version) {
    HostFiles.write(path.resolve("docker"), version.toString());
  }

  DiskSizes diskSizes() {
    return HostFiles.read(path.resolve("disks")).map(DiskSizes::parse).orElse(DiskSizes.DEFAULT);
  }

  void save(DiskSizes sizes) {
    HostFiles.write(path.resolve("disks"), sizes.toString());
  }

  Optional<OwnerProcess> owner() {
    return HostFiles.read(path.resolve("process")).map(OwnerProcess::parse);
  }

  void save(OwnerProcess owner) {
    HostFiles.write(path.resolve("process"), owner.toString());
  }

  List<NodeSlot> nodes() {
    return HostFiles.list(path.resolve("nodes")).stream()
        .flatMap(file -> readSlot(file).stream())
        .sorted((one, other) -> Integer.compare(one.host(), other.host()))
        .toList();
  }

  void add(NodeSlot node) {
    String vm = node.vm().map(it -> " " + it.architecture() + " " + it.memory()).orElse("");
    HostFiles.write(
        path.resolve("nodes").resolve(node.name().value()),
        node.host() + " " + node.kind().name() + vm);
  }

  SortedSet<Partition> partitions() {
    return HostFiles.list(path.resolve("cuts")).stream()
        .map(file -> Partition.parse(file.getFileName().toString()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  void add(Partition partition) {
    HostFiles.write(path.resolve("cuts").resolve(partition.toString()), "");
  }

  void remove(Partition partition) {
    HostFiles.delete(path.resolve("cuts").resolve(partition.toString()));
  }

  Optional<NetemProfile> netemProfile(NodeName node) {
    return HostFiles.read(slow(node)).map(NetemProfile::parse);
  }

  void slow(NodeName node, NetemProfile profile) {
    HostFiles.write(slow(node), profile.toString());
  }

  void clearNetemProfile(NodeName node) {
    HostFiles.delete(slow(node));
  }

  private Path slow(NodeName node) {
    return path.resolve("slow").resolve(node.value());
  }

  private static Optional<NodeSlot> readSlot(Path file) {
    return HostFiles.read(file).map(text -> text.split(" ")).map(fields -> parseSlot(file, fields));
  }

  private static NodeSlot parseSlot(Path file, String[] fields) {
    return new NodeSlot(
        new NodeName(file.getFileName().toString()),
        Integer.parseInt(fields[0]),
        NodeKind.valueOf(fields[1]),
        fields.length > 2
            ? Optional.of(new VmSettings(CpuArchitecture.parse(fields[2]), fields[3]))
            : Optional.empty());
  }
}
