package org.personalcontainers.core.spec.yaml;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.ClusterName;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FailoverSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.SettingName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;

/** Parses all sections of cluster.yml, and continues after errors. */
record ClusterSpecParser(ParseContext context, HostNameResolver resolver) {
  static final SpecSection<ClusterSpec> KEYS = new SpecSection<>();

  static final SpecKey<ClusterName> CLUSTER =
      KEYS.key("cluster", ScalarTypes.name("home", ClusterName::new), ClusterSpec::cluster)
          .required();
  static final String NODES =
      KEYS.collection("nodes", NodesParser.KEYS.byName(), ClusterSpec::nodes);
  static final String MANAGERS =
      KEYS.collection("managers", ManagersParser::print, ClusterSpec::managers);
  static final String NETWORKS =
      KEYS.collection("networks", NetworksParser.KEYS.byName(), ClusterSpec::networks);
  private static final SpecKey<FirewallMode> FIREWALL =
      KEYS.key(
              "firewall",
              ScalarTypes.bool(FirewallMode.ON, FirewallMode.OFF),
              ClusterSpec::firewall)
          .orDefault(FirewallMode.ON, "cluster ports are restricted to nodes");
  private static final SpecSection.Nested STORAGE =
      KEYS.section("storage", StorageParser.KEYS, ClusterSpec::storage, "{driver: gluster}");
  private static final SpecSection.Nested FAILOVER =
      KEYS.section("failover", FailoverParser.KEYS, ClusterSpec::failover, "{after: 6s}");
  private static final SpecSection.Nested INGRESS =
      KEYS.section("ingress", IngressParser.KEYS, ClusterSpec::ingress, "{domain: example.org}");
  private static final SpecSection.Nested ALERTS =
      KEYS.optionalSection("alerts", AlertsParser.KEYS, ClusterSpec::alerts, AlertsParser.EXAMPLE);
  private static final SpecSection.Nested BACKUP =
      KEYS.optionalSection("backup", BackupParser.KEYS, ClusterSpec::backup, BackupParser.EXAMPLE);
  private static final SpecSection.Nested MAINTENANCE =
      KEYS.optionalSection(
          "maintenance",
          MaintenanceParser.KEYS,
          ClusterSpec::maintenance,
          "{window: \"Sun 04:00\"}");
  static final String VARIABLES =
      KEYS.optionalCollection("variables", NamedEntries.TEXT.byName(), ClusterSpec::variables);
  static final String STACKS =
      KEYS.collection("stacks", StacksParser.KEYS.byName(), ClusterSpec::stacks);

  ClusterSpecResult parse(YamlNode.Mapping tree) {
    MappingReader root = new MappingReader(context, KeyPath.ROOT, tree, KEYS.names());
    Optional<ClusterName> cluster = root.read(CLUSTER);
    PartialNodeSpecs nodes = new NodesParser(context, resolver).parse(root);
    Optional<ManagerSelection> managers = new ManagersParser(context, nodes).parse(root);
    List<PartialNetworkSpec> networks = new NetworksParser(context, nodes).parse(root);
    Optional<FirewallMode> firewall = root.read(FIREWALL);
    Optional<StorageSpec> storage =
        root.read(STORAGE).flatMap(new StorageParser(context, nodes)::parse);
    Optional<FailoverSpec> failover = root.read(FAILOVER).flatMap(FailoverParser::parse);
    Optional<IngressSpec> ingress =
        root.read(INGRESS).map(new IngressParser(context, nodes, networks)::parse);
    Optional<AlertsSpec> alerts = root.readIfPresent(ALERTS).map(new AlertsParser(context)::parse);
    Optional<BackupSpec> backup = root.readIfPresent(BACKUP).flatMap(BackupParser::parse);
    Optional<MaintenanceSpec> maintenance =
        root.readIfPresent(MAINTENANCE).map(MaintenanceParser::parse);
    SortedMap<StackName, StackSpec> stacks = new StacksParser(context).parse(root);
    SortedMap<SettingName, String> variables = new TreeMap<>();
    new StacksParser(context).settings(root, VARIABLES, variables);
    if (!context.isEmpty()) {
      return new ClusterSpecResult.Invalid(context.problems());
    }
    ClusterSpec spec =
        new ClusterSpec(
            cluster.orElseThrow(),
            nodes.specs(),
            managers.orElseThrow(),
            NetworksParser.specs(networks),
            firewall.orElseThrow(),
            storage.orElseThrow(),
            failover.orElseThrow(),
            ingress.orElseThrow(),
            alerts,
            backup,
            maintenance,
            stacks,
            Optional.of(variables).filter(it -> !it.isEmpty()));
    return new ClusterSpecResult.Valid(spec, context.origins());
  }
}
