package org.personalcontainers.core.spec;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.spec.IngressSpec.NodeSelection;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/** The desired state from cluster.yml, with all defaults applied. */
public record ClusterSpec(
    ClusterName cluster,
    SortedMap<NodeName, NodeSpec> nodes,
    ManagerSelection managers,
    SortedMap<NetworkName, NetworkSpec> networks,
    FirewallMode firewall,
    StorageSpec storage,
    FailoverSpec failover,
    IngressSpec ingress,
    Optional<AlertsSpec> alerts,
    Optional<BackupSpec> backup,
    Optional<MaintenanceSpec> maintenance,
    SortedMap<StackName, StackSpec> stacks,
    Optional<SortedMap<SettingName, String>> variables,
    Optional<SortedMap<ShareName, ShareSpec>> shares) {
  public ClusterSpec {
    nodes = SortedCopies.copy(nodes);
    networks = SortedCopies.copy(networks);
    stacks = SortedCopies.copy(stacks);
    shares = shares.filter(all -> !all.isEmpty()).map(SortedCopies::copy);
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("a cluster requires at least one node");
    }
  }

  /** Returns a builder for a cluster without networks, volumes and stacks. */
  public static Builder builder(ClusterName cluster, SortedMap<NodeName, NodeSpec> nodes) {
    return new ClusterSpec(
            cluster,
            nodes,
            new ManagerSelection.Auto(),
            new TreeMap<>(),
            FirewallMode.ON,
            new StorageSpec(StorageSpec.Driver.LOCAL, new TreeMap<>()),
            FailoverSpec.DEFAULT,
            IngressSpec.DEFAULT,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty())
        .toBuilder();
  }

  public Optional<NodeSpec> node(NodeName name) {
    return Optional.ofNullable(nodes.get(name));
  }

  public ClusterSpec withNodes(SortedMap<NodeName, NodeSpec> value) {
    return toBuilder().nodes(value).build();
  }

  /**
   * Returns the spec without these nodes, and leaves the storage section to the caller. A list of
   * managers that names one of them, or a list of ingress nodes that becomes empty, falls back to
   * its default.
   */
  public ClusterSpec withoutNodes(Set<NodeName> removed) {
    TreeMap<NodeName, NodeSpec> remaining = new TreeMap<>(nodes);
    remaining.keySet().removeAll(removed);
    Builder reduced = toBuilder().nodes(remaining);
    if (managers instanceof ManagerSelection.Listed(var listed)
        && !Collections.disjoint(listed, removed)) {
      reduced.managers(new ManagerSelection.Auto());
    }
    if (ingress.nodes() instanceof NodeSelection.Listed(var listed) && !listed.isEmpty()) {
      TreeSet<NodeName> kept = new TreeSet<>(listed);
      kept.removeAll(removed);
      NodeSelection selection =
          kept.isEmpty() ? new NodeSelection.All() : new NodeSelection.Listed(kept);
      reduced.ingress(ingress.toBuilder().nodes(selection).build());
    }
    return reduced.build();
  }

  /** Returns the secrets that alert channels use. */
  public List<SecretName> alertSecrets() {
    return alerts.map(AlertsSpec::secrets).orElse(List.of());
  }

  public SortedMap<ShareName, ShareSpec> sharesOrNone() {
    return shares.orElse(Collections.emptySortedMap());
  }

  /** Returns a share whose password is the secret. */
  public Optional<ShareName> shareUsing(SecretName secret) {
    return sharesOrNone().entrySet().stream()
        .filter(share -> share.getValue().password().equals(Optional.of(secret)))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns whether alerts, dynamic DNS or a share authenticate with the secret. */
  public boolean authenticatesWith(SecretName secret) {
    return alertSecrets().contains(secret)
        || shareUsing(secret).isPresent()
        || ingress.dynamicDns().flatMap(DynamicDnsSpec::urlSecret).equals(Optional.of(secret));
  }

  /** Returns the address at which clients in the LAN reach the ingress. */
  public Optional<IpAddress> lanAddress() {
    return ingress
        .vip()
        .or(() ->
            nodes.values().stream()
                .filter(node -> ingress.isIngressNode(node.name()))
                .map(NodeSpec::address)
                .findFirst());
  }

  /** Returns whether this is a restored cluster that must not interfere with its original. */
  public boolean isPaused() {
    return backup.filter(BackupSpec::paused).isPresent();
  }

  public MaintenanceSpec maintenanceOrDefault() {
    return maintenance.orElse(MaintenanceSpec.DEFAULT);
  }

  public Builder toBuilder() {
    return new Builder();
  }

  /** Builds a modified copy. */
  public final class Builder {
    private SortedMap<NodeName, NodeSpec> nodes = ClusterSpec.this.nodes;
    private ManagerSelection managers = ClusterSpec.this.managers;
    private SortedMap<NetworkName, NetworkSpec> networks = ClusterSpec.this.networks;
    private FirewallMode firewall = ClusterSpec.this.firewall;
    private StorageSpec storage = ClusterSpec.this.storage;
    private FailoverSpec failover = ClusterSpec.this.failover;
    private IngressSpec ingress = ClusterSpec.this.ingress;
    private Optional<AlertsSpec> alerts = ClusterSpec.this.alerts;
    private Optional<BackupSpec> backup = ClusterSpec.this.backup;
    private Optional<MaintenanceSpec> maintenance = ClusterSpec.this.maintenance;
    private SortedMap<StackName, StackSpec> stacks = ClusterSpec.this.stacks;
    private SortedMap<ShareName, ShareSpec> shares = sharesOrNone();

    private Builder() {}

    public Builder nodes(SortedMap<NodeName, NodeSpec> value) {
      nodes = value;
      return this;
    }

    public Builder managers(ManagerSelection value) {
      managers = value;
      return this;
    }

    public Builder networks(SortedMap<NetworkName, NetworkSpec> value) {
      networks = value;
      return this;
    }

    public Builder firewall(FirewallMode value) {
      firewall = value;
      return this;
    }

    public Builder storage(StorageSpec value) {
      storage = value;
      return this;
    }

    public Builder failover(FailoverSpec value) {
      failover = value;
      return this;
    }

    public Builder ingress(IngressSpec value) {
      ingress = value;
      return this;
    }

    public Builder alerts(Optional<AlertsSpec> value) {
      alerts = value;
      return this;
    }

    public Builder backup(Optional<BackupSpec> value) {
      backup = value;
      return this;
    }

    public Builder maintenance(MaintenanceSpec value) {
      maintenance = Optional.of(value);
      return this;
    }

    public Builder stacks(SortedMap<StackName, StackSpec> value) {
      stacks = value;
      return this;
    }

    public Builder shares(SortedMap<ShareName, ShareSpec> value) {
      shares = value;
      return this;
    }

    public ClusterSpec build() {
      return new ClusterSpec(
          cluster,
          nodes,
          managers,
          networks,
          firewall,
          storage,
          failover,
          ingress,
          alerts,
          backup,
          maintenance,
          stacks,
          variables,
          Optional.of(shares));
    }
  }
}
