package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.compose.Capability;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.DockerComposeFile;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.yaml.ClusterSpecResult;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Compares our model of each file that a deployer can deploy with what Docker reads from our
 * output.
 */
@RealNodes(1)
class ComposeDifferentialTest {
  private static final int FILES = 2_000;
  private static final StackName STACK = new StackName("evil");

  private record Accepted(String text, ComposeFile model, String output) {}

  @Test
  void dockerReadsWhatWasAuthorized(RealLab lab) throws IOException {
    long seed = Long.getLong("seed", 1);
    HostileComposeFiles generator = new HostileComposeFiles(new Random(seed));
    ClusterSpec spec =
        ((ClusterSpecResult.Valid)
                ClusterYaml.parse(
                    "cluster.yml", "cluster: home\nnodes: {pi1: {address: 192.168.1.11}}\n"))
            .spec();
    ComposePrivileges privileges =
        new ComposePrivileges(
            spec, STACK, Optional.of(new HostPath(HostileComposeFiles.DIRECTORY)));
    List<Accepted> accepted = new ArrayList<>();
    for (int tried = 0; accepted.size() < FILES; tried++) {
      assertTrue(tried < 20 * FILES, "too few files are accepted");
      accept(generator.next(), privileges).ifPresent(accepted::add);
    }

    RealNode node = lab.node("pi1");
    node.output("mkdir", "/root/files");
    Path directory = node.hostPath("/root/files");
    for (int i = 0; i < FILES; i++) {
      Files.writeString(directory.resolve(String.valueOf(i)), accepted.get(i).output());
    }
    node.outputWithin(
        Duration.ofMinutes(10),
        "sh",
        "-c",
        "cd /root/files && ls | xargs -P 2 -n 1 sh -c 'env -i docker stack config -c - < $0 > $0.out 2> $0.err || true'");

    Map<String, Integer> coverage = new TreeMap<>();
    for (int i = 0; i < FILES; i++) {
      Accepted file = accepted.get(i);
      String read = Files.readString(directory.resolve(i + ".out"));
      String context =
          "seed "
              + seed
              + "\n"
              + file.text()
              + "\n"
              + file.output()
              + Files.readString(directory.resolve(i + ".err"));
      assertTrue(!read.isEmpty(), context);
      SortedSet<String> expected = expected(file.model());
      SortedSet<String> actual = actual(tree(new Yaml().compose(new StringReader(read))));
      assertEquals(withoutLeadingNewlines(expected), withoutLeadingNewlines(actual), context);
      expected.stream()
          .map(it -> it.split(" ", 2)[0])
          .distinct()
          .forEach(it -> coverage.merge(it, 1, Integer::sum));
    }
    for (String setting :
        List.of(
            "bind",
            "volume",
            "port",
            "network",
            "cap_drop",
            "sysctls",
            "labels",
            "deploy",
            "secrets",
            "configs")) {
      assertTrue(coverage.getOrDefault(setting, 0) > 100, coverage.toString());
    }
  }

  /** Docker reads a line break at the start of a text, but does not print it. */
  private static List<String> withoutLeadingNewlines(Set<String> facts) {
    return facts.stream().map(it -> it.replaceAll(" \n+", " ")).distinct().sorted().toList();
  }

  /** Takes the path of a deployment: parse, render, authorize, and print on the agent. */
  private static Optional<Accepted> accept(String text, ComposePrivileges privileges) {
    if (ComposeYaml.parse("compose.yml", text, VariableValues.plain(Map.of("S", "s")))
            instanceof ComposeParseResult.Parsed(var file, _)
        && ComposeYaml.render(file, STACK, Map.of())
            instanceof RenderResult.Ready(var rendered, _, _)
        && privileges.find(rendered).isEmpty()) {
      ComposeFile model = ComposeYaml.parse(rendered).orElseThrow();
      RenderedStack sent = rendered.withCompose(ComposeYaml.withoutServices(model, Set.of()));
      return Optional.of(
          new Accepted(
              text, model, DockerComposeFile.print(ComposeYaml.parse(sent).orElseThrow())));
    }
    return Optional.empty();
  }

  /** Lists no device and no added capability, so Docker must see none. */
  private static SortedSet<String> expected(ComposeFile file) {
    ComposeService service = file.services().values().iterator().next();
    YamlNode tree = file.document().at("services", "web").orElseThrow();
    SortedSet<String> facts = new TreeSet<>(Set.of("cap_drop NET_RAW"));
    for (ServiceMount mount : service.resources().mounts()) {
      String source =
          switch (mount) {
            case ServiceMount.HostBind bind -> "bind " + bind.source();
            case ServiceMount.Volume volume ->
                "volume " + volume.volume().map(key -> name(file, "volumes", key)).orElse("");
            default -> throw new AssertionError(mount);
          };
      facts.add(source + " at " + mount.target() + " " + mount.options().isReadOnly());
    }
    for (ServicePort port : service.resources().ports()) {
      ServicePort.Range range = port.published().orElse(port.target());
      for (int i = 0; i < range.count(); i++) {
        int published = port.published().isPresent() ? range.first() + i : 0;
        int target = port.target().first() + (port.target().count() > 1 ? i : 0);
        facts.add(
            "port %d %d %s %s"
                .formatted(published, target, port.protocol(), port.mode())
                .toLowerCase(Locale.ROOT));
      }
    }
    for (ResourceName key : service.references().networks()) {
      facts.add(
          "network "
              + name(file, "networks", key)
              + " "
              + texts(tree.at("networks", key.value(), "aliases")));
    }
    texts(tree.at("cap_drop"))
        .forEach(it -> facts.add("cap_drop " + Capability.parse(it).orElseThrow().name()));
    service
        .references()
        .secrets()
        .forEach(key ->
            facts.addAll(
                List.of("secrets " + name(file, "secrets", key), "defined secrets " + key)));
    service
        .references()
        .configs()
        .forEach(key ->
            facts.addAll(
                List.of("configs " + name(file, "configs", key), "defined configs " + key)));
    service
        .metadata()
        .labels()
        .forEach((key, value) -> facts.add("labels " + key + " is " + value));
    service
        .metadata()
        .deployLabels()
        .forEach((key, value) -> facts.add("deploy " + key + " is " + value));
    Map<String, String> sysctls = new TreeMap<>(Map.of("net.ipv4.tcp_keepalive_time", "60"));
    texts(tree.at("sysctls"))
        .forEach(
            it -> sysctls.put(it.split("=", 2)[0], it.contains("=") ? it.split("=", 2)[1] : ""));
    if (tree.at("sysctls").orElse(null) instanceof YamlNode.Mapping mapping) {
      mapping.entries().forEach(it -> sysctls.put(it.key(), ((YamlNode.Scalar) it.value()).text()));
    }
    sysctls.forEach((key, value) -> facts.add("sysctls " + key + " is " + value));
    // A label without a name is not printed.
    facts.removeIf(fact -> fact.startsWith("labels  is ") || fact.startsWith("deploy  is "));
    return facts;
  }

  private static List<String> texts(Optional<YamlNode> list) {
    return list.orElse(null) instanceof YamlNode.Sequence sequence
        ? sequence.items().stream().map(it -> ((YamlNode.Scalar) it).text()).toList()
        : List.of();
  }

  private static String name(ComposeFile file, String section, ResourceName key) {
    return file.document()
        .at(section, key.value(), "name")
        .map(it -> ((YamlNode.Scalar) it).text())
        .orElse(key.value());
  }

  /** Reads every scalar as text, because Docker prints the key "<<" without quotes. */
  private static JsonNode tree(Node node) {
    return switch (node) {
      case MappingNode mapping -> {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        mapping
            .getValue()
            .forEach(it -> object.set(tree(it.getKeyNode()).asText(), tree(it.getValueNode())));
        yield object;
      }
      case SequenceNode list ->
          JsonNodeFactory.instance
              .arrayNode()
              .addAll(list.getValue().stream().map(ComposeDifferentialTest::tree).toList());
      default -> JsonNodeFactory.instance.textNode(((ScalarNode) node).getValue());
    };
  }

  private static SortedSet<String> actual(JsonNode file) {
    JsonNode service = file.at("/services/web");
    SortedSet<String> facts = new TreeSet<>();
    for (JsonNode mount : service.path("volumes")) {
      String type = mount.path("type").asText();
      String source = mount.path("source").asText();
      facts.add(
          "%s %s at %s %s"
              .formatted(
                  type,
                  type.equals("volume") ? name(file, "volumes", source) : source,
                  mount.path("target").asText(),
                  mount.path("read_only").asBoolean()));
    }
    for (JsonNode port : service.path("ports")) {
      facts.add(
          "port %d %d %s %s"
              .formatted(
                  port.path("published").asInt(),
                  port.path("target").asInt(),
                  port.path("protocol").asText(),
                  port.path("mode").asText()));
    }
    for (var network : service.path("networks").properties()) {
      facts.add(
          "network "
              + name(file, "networks", network.getKey())
              + " "
              + network.getValue().path("aliases").valueStream().map(JsonNode::asText).toList());
    }
    for (String key : List.of("cap_add", "cap_drop", "devices")) {
      service.path(key).forEach(it -> facts.add(key + " " + it.asText()));
    }
    for (String section : List.of("secrets", "configs")) {
      service
          .path(section)
          .forEach(
              it -> facts.add(section + " " + name(file, section, it.path("source").asText())));
      file.path(section)
          .properties()
          .forEach(it -> facts.add("defined " + section + " " + it.getKey()));
    }
    Map.of("labels", "/labels", "deploy", "/deploy/labels", "sysctls", "/sysctls")
        .forEach((kind, path) ->
            service
                .at(path)
                .properties()
                .forEach(
                    it -> facts.add(kind + " " + it.getKey() + " is " + it.getValue().asText())));
    return facts;
  }

  private static String name(JsonNode file, String section, String key) {
    return file.path(section).path(key).path("name").asText(key);
  }
}
