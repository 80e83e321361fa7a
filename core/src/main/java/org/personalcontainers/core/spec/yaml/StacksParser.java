package org.personalcontainers.core.spec.yaml;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.spec.SettingName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;

/** Parses the {@code stacks} section. */
record StacksParser(ParseContext context) {
  static final SpecSection<StackSpec> KEYS = new SpecSection<>();

  private static final String SET =
      KEYS.collection("set", NamedEntries.TEXT.byName(), StackSpec::settings);

  private static final String EXAMPLE = "core: {set: {traefik_version: v3.7.15}}";

  SortedMap<StackName, StackSpec> parse(MappingReader root) {
    SortedMap<StackName, StackSpec> stacks = new TreeMap<>();
    Optional<Mapping> mapping = root.mapping(ClusterSpecParser.STACKS, "stacks: {" + EXAMPLE + "}");
    for (Entry entry : mapping.map(Mapping::entries).orElse(List.of())) {
      stack(root.path(ClusterSpecParser.STACKS).key(entry.key()), entry)
          .ifPresent(stack -> stacks.put(stack.name(), stack));
    }
    if (stacks.containsKey(new StackName("core")) && stacks.containsKey(new StackName("haproxy"))) {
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
