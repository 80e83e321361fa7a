package org.personalcontainers.lab.sim;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.spec.Availability;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.value.LabelName;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;

/** An operator's change to the spec. A change that no longer applies has no effect. */
sealed interface SpecEdit {
  ClusterSpec applyTo(ClusterSpec spec);

  record NodeAdded(NodeSpec node) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(spec.nodes());
      nodes.putIfAbsent(node.name(), node);
      return spec.withNodes(nodes);
    }
  }

  record NodeRemoved(NodeName node) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(spec.nodes());
      nodes.remove(node);
      boolean isListedManager =
          spec.managers() instanceof ManagerSelection.Listed(var managers)
              && managers.contains(node);
      return nodes.isEmpty() || isListedManager || isNeededByVolumes(spec, nodes.size())
          ? spec
          : spec.withNodes(nodes);
    }

    private boolean isNeededByVolumes(ClusterSpec spec, int remaining) {
      return spec.storage().driver() == StorageSpec.Driver.GLUSTER
          && spec.storage().volumes().values().stream()
              .anyMatch(volume -> needs(volume, remaining));
    }

    private boolean needs(VolumeSpec volume, int remaining) {
      int arbiters = volume.arbiter().isPresent() ? 1 : 0;
      return volume.nodes().contains(node)
          || volume.arbiter().equals(Optional.of(node))
          || volume.replicas() + arbiters > remaining;
    }
  }

  record LabelSet(NodeName node, LabelName label, String value) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      NodeSpec old = spec.nodes().get(node);
      if (old == null) {
        return spec;
      }
      TreeMap<LabelName, String> labels = new TreeMap<>(old.labels());
      labels.put(label, value);
      return withNode(spec, old.withLabels(labels));
    }
  }

  record AvailabilitySet(NodeName node, Availability availability) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      NodeSpec old = spec.nodes().get(node);
      return old == null ? spec : withNode(spec, old.withAvailability(availability));
    }
  }

  record NetworkAdded(NetworkSpec network) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      TreeMap<NetworkName, NetworkSpec> networks = new TreeMap<>(spec.networks());
      networks.putIfAbsent(network.name(), network);
      return spec.toBuilder().networks(networks).build();
    }
  }

  record ReplicasSet(int replicas) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      TreeMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(spec.storage().volumes());
      volumes.replaceAll((_, volume) ->
          volume.toBuilder().replicas(replicas).arbiter(Optional.empty()).nodes(List.of()).build());
      return spec.toBuilder()
          .storage(new StorageSpec(spec.storage().driver(), volumes, spec.storage().tls()))
          .build();
    }
  }

  record VolumeChanged(VolumeSpec volume) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      var volumes = SortedCopies.with(spec.storage().volumes(), volume.name(), volume);
      return spec.toBuilder()
          .storage(new StorageSpec(spec.storage().driver(), volumes, spec.storage().tls()))
          .build();
    }
  }

  /** The operator removes a volume from the spec, and then requests its deletion. */
  record VolumeDeleted(VolumeName volume) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      StorageSpec storage = spec.storage();
      return spec.toBuilder()
          .storage(
              new StorageSpec(
                  storage.driver(), SortedCopies.without(storage.volumes(), volume), storage.tls()))
          .build();
    }
  }

  record FirewallSwitched(FirewallMode firewall) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      return spec.toBuilder().firewall(firewall).build();
    }
  }

  record StorageTlsSet(boolean enabled) implements SpecEdit {
    @Override
    public ClusterSpec applyTo(ClusterSpec spec) {
      StorageSpec storage = spec.storage();
      return spec.toBuilder()
          .storage(new StorageSpec(storage.driver(), storage.volumes(), Optional.of(enabled)))
          .build();
    }
  }

  private static ClusterSpec withNode(ClusterSpec spec, NodeSpec node) {
    TreeMap<NodeName, NodeSpec> nodes = new TreeMap<>(spec.nodes());
    nodes.put(node.name(), node);
    return spec.withNodes(nodes);
  }
}
