package org.personalcontainers.manager.workload.check;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.compose.ExternalResource.Kind;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.compose.yaml.ExternalReferences;
import org.personalcontainers.core.compose.yaml.ExternalReferences.Reference;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.value.SpellingSuggester;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * Checks that the external networks, configs and secrets of a stack exist. Docker would report a
 * missing one only after it has created a part of the stack.
 */
final class ExternalResourceCheck implements DeploymentCheck {
  /**
   * Returns a warning for each resource that cannot be checked now.
   *
   * @throws ApiException if a resource does not exist
   */
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    ApiContext context = file.context();
    List<Reference> references = ExternalReferences.of(file.compose());
    List<FileProblem> problems = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      Set<String> existing = managedNames(input, kind);
      List<Reference> unmanaged =
          references.stream()
              .filter(found -> found.resource().kind() == kind)
              .filter(found -> !existing.contains(found.resource().name()))
              .toList();
      try {
        if (!unmanaged.isEmpty()) {
          var call = AgentEndpoints.LIST_RESOURCES.with(AgentEndpoints.KIND, kind);
          existing.addAll(context.agents().send(swarmManager(context), call).names());
        }
        unmanaged.stream()
            .filter(found -> !existing.contains(found.resource().name()))
            .limit(ParseContext.MAX_PROBLEMS)
            .forEach(found -> problems.add(missing(file.name(), found, existing)));
      } catch (IOException e) {
        unmanaged.stream()
            .limit(ParseContext.MAX_PROBLEMS)
            .map(found -> "cannot check that external " + found.resource() + " exists: ")
            .forEach(text -> warnings.add(text + e.getMessage()));
      }
    }
    if (!problems.isEmpty()) {
      problems.sort(Comparator.comparingInt(FileProblem::line));
      throw ApiException.invalidStack(
              problems.stream().map(FileProblem::withRemedyLine).toList(), "")
          .at(problems);
    }
    return warnings;
  }

  /** Returns the resources that the cluster creates itself. They need not exist yet. */
  private static Set<String> managedNames(DeploymentInput input, Kind kind) {
    Set<String> names = new TreeSet<>();
    switch (kind) {
      case NETWORK -> input.spec().networks().keySet().forEach(n -> names.add(n.value()));
      case SECRET -> input.repository().secrets().forEach(s -> names.add(s.value()));
      case CONFIG -> {}
    }
    return names;
  }

  private static NodeSpec swarmManager(ApiContext context) throws IOException {
    return context
        .lastPass()
        .input()
        .swarm()
        .flatMap(swarm -> Optional.ofNullable(context.state().spec().nodes().get(swarm.via())))
        .orElseThrow(() -> new IOException("no swarm manager is reachable"));
  }

  private static FileProblem missing(String file, Reference reference, Set<String> existing) {
    ExternalResource resource = reference.resource();
    String name = resource.name();
    String remedy =
        switch (resource.kind()) {
          case NETWORK ->
              ComposePrivileges.providerOf(name)
                  .map(stack -> "create it, first deploy or start stack " + stack)
                  .orElse(
                      "create it, add \"%s: {}\" under networks: in cluster.yml: pcctl cluster edit"
                          .formatted(name));
          case SECRET -> "create it, run: pcctl secret set " + name;
          case CONFIG ->
              "create it, replace external with file: ./FILE, or run on a manager node: docker"
                  + " config create %s FILE".formatted(name);
        };
    Optional<String> similar =
        SpellingSuggester.suggest(name, existing)
            .or(() -> existing.stream().filter(other -> isRelated(name, other)).findFirst());
    return reference.problem(
        file,
        "external " + resource + " does not exist",
        similar.map(other -> "did you mean " + quoted(other) + "? Otherwise, to ").orElse("to ")
            + remedy);
  }

  /** Public files call the ingress network proxy, traefik or traefik-public. */
  private static boolean isRelated(String name, String existing) {
    return existing.startsWith(name + "_")
        || (name.contains("traefik") && existing.endsWith("_traefik"));
  }
}
