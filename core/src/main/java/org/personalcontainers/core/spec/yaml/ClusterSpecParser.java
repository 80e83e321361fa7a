package org.personalcontainers.core.spec.yaml;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.AlertsSpec;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.FailoverSpec;
import org.personalcontainers.core.spec.FirewallMode;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.MaintenanceSpec;
import org.personalcontainers.core.spec.ManagerSelection;
import org.personalcontainers.core.spec.ShareSpec;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.spec.StorageSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.TimeZoneName;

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
  static final String SHARES =
      KEYS.optionalCollection("shares", SharesParser.KEYS.byName(), ClusterSpec::shares);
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
    SortedMap<ShareName, ShareSpec> shares = new SharesParser(context).parse(root);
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
            Optional.of(variables).filter(it -> !it.isEmpty()),
            Optional.of(shares));
    return new ClusterSpecResult.Valid(spec, context.origins());
  }

  /** Parses the {@code failover} section. */
  private static final class FailoverParser {
    static final SpecSection<FailoverSpec> KEYS = new SpecSection<>();

    private static final SpecKey<Duration> AFTER =
        KEYS.key(
                "after",
                ScalarTypes.custom("6s", SpecDurations::failover).printedAs(SpecDurations::format),
                FailoverSpec::after)
            .orDefault(FailoverSpec.DEFAULT.after(), "the shortest safe value");

    static Optional<FailoverSpec> parse(MappingReader fields) {
      return fields.read(AFTER).map(FailoverSpec::new);
    }
  }

  /** Parses the {@code maintenance} section. */
  private static final class MaintenanceParser {
    static final SpecSection<MaintenanceSpec> KEYS = new SpecSection<>();
    private static final SpecKey<MaintenanceSpec.Window> WINDOW =
        KEYS.optionalKey(
            "window",
            ScalarTypes.custom("\"Sun 04:00\"", MaintenanceSpec.Window::new)
                .printedAs(window -> "\"" + window + "\""),
            MaintenanceSpec::window);
    private static final SpecKey<TimeZoneName> TIME_ZONE =
        KEYS.key("time_zone", BackupParser.ZONE, MaintenanceSpec::timeZone)
            .orDefault(TimeZoneName.UTC, "the same on all nodes");
    private static final SpecKey<Boolean> PRUNE =
        KEYS.key("prune", ScalarTypes.bool(), MaintenanceSpec::prune)
            .orDefault(true, "unused images are deleted before a disk fills up");

    static MaintenanceSpec parse(MappingReader fields) {
      return new MaintenanceSpec(
          fields.read(WINDOW),
          fields.read(TIME_ZONE).orElse(TimeZoneName.UTC),
          fields.read(PRUNE).orElse(true));
    }
  }

  /** Parses the {@code stacks} section. */
  private record StacksParser(ParseContext context) {
    static final SpecSection<StackSpec> KEYS = new SpecSection<>();

    private static final String SET =
        KEYS.collection("set", NamedEntries.TEXT.byName(), StackSpec::settings);

    private static final String EXAMPLE = "core: {set: {traefik_version: v3.7.15}}";

    SortedMap<StackName, StackSpec> parse(MappingReader root) {
      SortedMap<StackName, StackSpec> stacks = new TreeMap<>();
      Optional<Mapping> mapping =
          root.mapping(ClusterSpecParser.STACKS, "stacks: {" + EXAMPLE + "}");
      for (Entry entry : mapping.map(Mapping::entries).orElse(List.of())) {
        stack(root.path(ClusterSpecParser.STACKS).key(entry.key()), entry)
            .ifPresent(stack -> stacks.put(stack.name(), stack));
      }
      if (stacks.containsKey(new StackName("core"))
          && stacks.containsKey(new StackName("haproxy"))) {
        context.add(
            root.path(ClusterSpecParser.STACKS),
            mapping.orElseThrow().position(),
            "the stacks core and haproxy cannot run together: both are an ingress on ports 80 and 443",
            "remove one of them");
      }
      root.recordOrigin(ClusterSpecParser.STACKS);
      return stacks;
    }

    private Optional<StackSpec> stack(KeyPath path, Entry entry) {
      Optional<StackName> name = NamedEntries.key(context, path, entry, StackName::new);
      SortedMap<SettingName, String> settings = new TreeMap<>();
      String example = path.last() + ": {set: {traefik_version: v3.7.15}}";
      MappingReader.mapping(context, path, entry.value(), example)
          .map(mapping -> new MappingReader(context, path, mapping, KEYS.names()))
          .ifPresent(fields -> settings(fields, SET, settings));
      return name.map(stack -> new StackSpec(stack, settings));
    }

    void settings(MappingReader stack, String key, SortedMap<SettingName, String> settings) {
      Optional<Mapping> mapping = stack.mapping(key, key + ": {traefik_version: v3.7.15}");
      for (Entry entry : mapping.map(Mapping::entries).orElse(List.of())) {
        KeyPath path = stack.path(key).key(entry.key());
        Optional<SettingName> name = NamedEntries.key(context, path, entry, SettingName::new);
        Optional<String> value = NamedEntries.text(context, path, entry);
        name.ifPresent(setting -> value.ifPresent(text -> settings.put(setting, text)));
      }
      stack.recordOrigin(key);
    }
  }
}
