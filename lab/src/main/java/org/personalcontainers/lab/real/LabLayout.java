package org.personalcontainers.lab.real;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.personalcontainers.core.value.NodeName;

/**
 * The machines of a lab: a number of nodes named pi1, pi2 and so on, and the plain hosts. The nodes
 * in {@code vms} are virtual machines.
 */
public record LabLayout(int nodes, List<NodeName> plainHosts, Map<NodeName, VmSettings> vms) {
  static final int MAX_NODES = 20;

  public LabLayout {
    List<NodeName> names = nodeNames(nodes);
    plainHosts = List.copyOf(plainHosts);
    plainHosts.forEach(LabLayout::rejectNodeName);
    vms = Map.copyOf(vms);
    for (NodeName vm : vms.keySet()) {
      if (!names.contains(vm)) {
        throw new LabException.InvalidRequestException(
            "--vm " + vm + " is not one of the nodes " + names + "; change --vm or --nodes");
      }
    }
  }

  LabLayout(int nodes, List<NodeName> plainHosts) {
    this(nodes, plainHosts, Map.of());
  }

  public static List<NodeName> nodeNames(int nodes) {
    if (nodes < 0 || nodes > MAX_NODES) {
      throw new LabException.InvalidRequestException(
          "a lab can have 0 to " + MAX_NODES + " nodes, not " + nodes + "; change --nodes");
    }
    return IntStream.rangeClosed(1, nodes).mapToObj(i -> new NodeName("pi" + i)).toList();
  }

  /** Assigns host numbers. Existing machines keep theirs, and a VM takes the new memory size. */
  void assignSlots(LabDirectory lab) {
    List<NodeSlot> existingVms =
        lab.nodes().stream().filter(slot -> vms.containsKey(slot.name())).toList();
    existingVms.stream().map(this::withNewSettings).toList().forEach(lab::add);
    nodeNames(nodes).forEach(name -> assignSlot(lab, name, NodeKind.NODE, NodeSlot.FIRST_NODE));
    plainHosts.forEach(
        name -> assignSlot(lab, name, NodeKind.PLAIN_HOST, NodeSlot.FIRST_PLAIN_HOST));
  }

  private NodeSlot withNewSettings(NodeSlot slot) {
    Optional<VmSettings> settings = Optional.ofNullable(vms.get(slot.name()));
    if (!slot.vm().map(VmSettings::architecture).equals(settings.map(VmSettings::architecture))) {
      throw new LabException.InvalidRequestException(
          slot.name()
              + " already exists as "
              + slot.vm().map(vm -> "an " + vm.architecture() + " VM").orElse("a container")
              + "; remove the lab with ./pcctl lab down, or create another one with --lab NAME");
    }
    return new NodeSlot(slot.name(), slot.host(), slot.kind(), settings);
  }

  private void assignSlot(LabDirectory lab, NodeName name, NodeKind kind, int first) {
    List<NodeSlot> used = lab.nodes();
    if (used.stream().noneMatch(slot -> slot.name().equals(name))) {
      int host =
          IntStream.iterate(first, candidate -> candidate + 1)
              .filter(candidate -> used.stream().noneMatch(slot -> slot.host() == candidate))
              .findFirst()
              .orElseThrow();
      lab.add(new NodeSlot(name, host, kind, Optional.ofNullable(vms.get(name))));
    }
  }

  private static void rejectNodeName(NodeName plainHost) {
    if (plainHost.value().matches("pi[0-9]+")) {
      throw new LabException.InvalidRequestException(
          "the name "
              + plainHost
              + " is reserved for nodes; give the plain host another name, such as mallory");
    }
  }
}
