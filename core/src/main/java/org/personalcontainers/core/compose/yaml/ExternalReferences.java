package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.compose.ExternalResource.Kind;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;

/** Finds the networks, configs and secrets that must exist before a stack is deployed. */
public final class ExternalReferences {
  /** The networks that exist on every node. */
  static final Set<String> PREDEFINED_NETWORKS = Set.of("host", "bridge", "none");

  /** An external resource and the place in the file that declares it. */
  public record Reference(ExternalResource resource, KeyPath path, SourcePosition position) {
    public FileProblem problem(String file, String message, String remedy) {
      return new FileProblem(file, position.line(), position.column(), path, message, remedy);
    }
  }

  private ExternalReferences() {}

  /** Returns the external resources that services use. Docker ignores the unused ones too. */
  public static List<Reference> of(ComposeFile file) {
    return Stream.of(
            find(file, Kind.NETWORK, StackNetworks::used)
                .filter(found -> !PREDEFINED_NETWORKS.contains(found.resource().name()))
                .filter(found -> !found.path().last().equals(IngressNetworks.ISOLATED)),
            find(file, Kind.CONFIG, service -> service.references().configs()),
            find(file, Kind.SECRET, service -> service.references().secrets()))
        .flatMap(references -> references)
        .toList();
  }

  private static Stream<Reference> find(
      ComposeFile file, Kind kind, Function<ComposeService, Set<ResourceName>> used) {
    String section = kind.noun() + "s";
    Optional<YamlNode.Mapping> definitions = YamlTreeEdits.child(file.document(), section);
    return file.services().values().stream()
        .flatMap(service -> used.apply(service).stream())
        .distinct()
        .flatMap(key -> definitions.flatMap(all -> all.entry(key.value())).stream())
        .flatMap(entry -> {
          KeyPath path = KeyPath.ROOT.key(section).key(entry.key());
          return externalName(new ComposeNode(path, entry.value()), entry.key())
              .map(name -> new ExternalResource(kind, name))
              .map(resource -> new Reference(resource, path, entry.position()))
              .stream();
        });
  }

  /** Returns the name in the swarm, or empty if the definition is not external. */
  static Optional<String> externalName(ComposeNode definition, String key) {
    return definition
        .child("external")
        .filter(external -> !external.hasText("false"))
        .map(external ->
            external
                .child("name")
                .or(() -> definition.child("name"))
                .flatMap(ComposeNode::text)
                .filter(name -> !name.isEmpty())
                .orElse(key));
  }
}
