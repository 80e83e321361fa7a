package org.personalcontainers.lab.sim.world;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.status.SwarmStatus;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/** Simulates stack deployment. Every accepted service runs immediately with one replica. */
final class SwarmStacks {
  private SwarmStacks() {}

  static SwarmDecision deploy(
      SwarmStatus observed, StackName name, RenderedStack stack, Set<ServiceName> deferred) {
    return switch (ComposeYaml.parseStored("-", stack.compose(), VariableValues.NONE)) {
      case ComposeParseResult.Invalid(var problems) ->
          SwarmDecision.rejected(problems.getFirst().toString());
      case ComposeParseResult.Parsed(ComposeFile file, var notices) ->
          missingNetwork(observed, file)
              .map(network ->
                  SwarmDecision.rejected("network \"" + network + "\" could not be found"))
              .orElseGet(() -> deploy(observed, name, file, deferred));
    };
  }

  private static SwarmDecision deploy(
      SwarmStatus observed, StackName name, ComposeFile file, Set<ServiceName> deferred) {
    return observed
        .stacks()
        .ifKnown()
        .map(stacks -> Optional.ofNullable(stacks.get(name)).map(StackStatus::services))
        .map(running -> deploy(observed, name, file, deferred, running.orElseGet(TreeMap::new)))
        .orElse(
            new SwarmDecision.Unchanged(
                new DaemonResult.Indeterminate("the running stacks are unknown")));
  }

  private static SwarmDecision deploy(
      SwarmStatus observed,
      StackName name,
      ComposeFile file,
      Set<ServiceName> deferred,
      SortedMap<ServiceName, ServiceStatus> running) {
    TreeMap<ServiceName, ServiceStatus> all = new TreeMap<>();
    file.services()
        .forEach((key, service) ->
            all.put(key, service(service, running.get(key), observed.asOf() + 1)));
    for (ServiceName service : deferred) {
      all.computeIfPresent(service, (_, _) -> running.get(service));
    }
    return all.equals(running)
        ? SwarmDecision.done()
        : new SwarmDecision.Changed(observed.withStack(name, new StackStatus(all)));
  }

  /** A service with unchanged content is not updated. */
  private static ServiceStatus service(
      ComposeService service, @Nullable ServiceStatus running, long version) {
    ServiceStatus created =
        ServiceStatus.builder(service.image()).content(content(service)).version(version).build();
    return running != null && running.content().equals(created.content()) ? running : created;
  }

  private static Optional<ContentHash> content(ComposeService service) {
    String label = service.metadata().deployLabels().getOrDefault(ServiceHashLabel.NAME, "");
    try {
      return Optional.of(new ContentHash(label));
    } catch (InvalidValueException e) {
      return Optional.empty();
    }
  }

  /** Returns the first external network that does not exist. */
  private static Optional<String> missingNetwork(SwarmStatus observed, ComposeFile file) {
    Set<String> existing =
        observed.networks().keySet().stream().map(Object::toString).collect(Collectors.toSet());
    return group(file.document(), "networks").stream()
        .flatMap(networks -> networks.entries().stream())
        .flatMap(network -> external(network).stream())
        .filter(network -> !existing.contains(network))
        .findFirst();
  }

  private static Optional<String> external(YamlNode.Entry network) {
    return network.value() instanceof YamlNode.Mapping mapping
            && text(mapping, "external").equals(Optional.of("true"))
        ? Optional.of(text(mapping, "name").orElse(network.key()))
        : Optional.empty();
  }

  private static Optional<YamlNode.Mapping> group(YamlNode.Mapping mapping, String key) {
    return mapping
        .entry(key)
        .map(YamlNode.Entry::value)
        .flatMap(value ->
            value instanceof YamlNode.Mapping group ? Optional.of(group) : Optional.empty());
  }

  private static Optional<String> text(YamlNode.Mapping mapping, String key) {
    return mapping
        .entry(key)
        .map(YamlNode.Entry::value)
        .flatMap(value ->
            value instanceof YamlNode.Scalar scalar
                ? Optional.of(scalar.text())
                : Optional.empty());
  }

  static SwarmDecision remove(SwarmStatus observed, StackName name) {
    boolean exists =
        observed.stacks().ifKnown().filter(stacks -> stacks.containsKey(name)).isPresent();
    return exists ? new SwarmDecision.Changed(observed.withoutStack(name)) : SwarmDecision.done();
  }
}
