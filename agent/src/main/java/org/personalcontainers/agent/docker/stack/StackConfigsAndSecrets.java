package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.value.StackName;

/** Creates and prunes the swarm configs and secrets of a stack. */
record StackConfigsAndSecrets(DockerApiClient api) {
  static final String SERVICES = "/services";
  static final String NETWORKS = "/networks";
  static final String CONFIGS = "/configs";
  static final String SECRETS = "/secrets";

  /** Lists the stack's objects of the given kind. */
  DockerApiResponse list(String kind, StackName stack) {
    return api.list(kind, "label", List.of(StackServiceJson.STACK_LABEL + "=" + stack));
  }

  /** Removes one object of a stack. */
  DockerApiResponse remove(String kind, String id) {
    return api.run(docker -> {
      switch (kind) {
        case SERVICES -> docker.removeServiceCmd(id).exec();
        case NETWORKS -> docker.removeNetworkCmd(id).exec();
        case CONFIGS -> docker.removeConfigCmd(id).exec();
        case SECRETS -> docker.removeSecretCmd(id).exec();
        default -> throw new IllegalArgumentException("unknown kind of object: " + kind);
      }
    });
  }

  /** Creates all configs and secrets that the stack references. */
  DaemonResult create(StackName name, RenderedStack stack) {
    DaemonResult configs = create(name, CONFIGS, stack.configs());
    return configs instanceof DaemonResult.Done ? create(name, SECRETS, stack.secrets()) : configs;
  }

  private DaemonResult create(
      StackName stack, String kind, SortedMap<ContentHashedName, SwarmConfigOrSecret> objects) {
    for (Map.Entry<ContentHashedName, SwarmConfigOrSecret> object : objects.entrySet()) {
      JsonNode request = createRequest(stack, object.getKey(), object.getValue());
      DaemonResult result = toResult(object.getKey(), api.post(kind + "/create", request));
      if (!(result instanceof DaemonResult.Done)) {
        return result;
      }
    }
    return new DaemonResult.Done();
  }

  /** A name conflict counts as success, because the name includes the content hash. */
  private static DaemonResult toResult(ContentHashedName name, DockerApiResponse response) {
    return switch (response) {
      case DockerApiResponse.Ok ok -> new DaemonResult.Done();
      case DockerApiResponse.Failed(int status, String message) when status == 409 ->
          new DaemonResult.Done();
      case DockerApiResponse.Failed(int status, String message) when status < 500 ->
          new DaemonResult.Rejected("Docker rejected config or secret " + name + ": " + message);
      case DockerApiResponse failure -> DockerResults.unknownOutcome(failure);
    };
  }

  /** The typed commands have no template driver, and corrupt a secret that is not text. */
  private static JsonNode createRequest(
      StackName stack, ContentHashedName name, SwarmConfigOrSecret object) {
    ObjectNode request =
        JsonNodeFactory.instance
            .objectNode()
            .put("Name", name.value())
            .put("Data", object.base64());
    ObjectNode labels = request.putObject("Labels");
    object.labels().forEach(labels::put);
    labels.put(StackServiceJson.STACK_LABEL, stack.value());
    object
        .templateDriver()
        .ifPresent(driver -> request.putObject("Templating").put("Name", driver));
    return request;
  }

  /**
   * Deletes the objects that no service references in its current or previous spec. Failed
   * deletions are left for a later deployment.
   */
  void prune(StackName name, RenderedStack stack) {
    Set<String> configs = names(stack.configs().keySet());
    Set<String> secrets = names(stack.secrets().keySet());
    Consumer<JsonNode> inUse =
        service -> {
          addReferences(configs, service, "ConfigName");
          addReferences(secrets, service, "SecretName");
        };
    if (retryOnce(() -> api.forEach(SERVICES, inUse)) instanceof DockerApiResponse.Ok) {
      prune(name, CONFIGS, configs);
      prune(name, SECRETS, secrets);
    }
  }

  /**
   * Retries once, because an object that is not pruned now remains until the stack changes again.
   */
  private static DockerApiResponse retryOnce(Supplier<DockerApiResponse> request) {
    DockerApiResponse first = request.get();
    return DockerResults.from(first) instanceof DaemonResult.Indeterminate ? request.get() : first;
  }

  private static Set<String> names(Set<ContentHashedName> hashedNames) {
    Set<String> names = new TreeSet<>();
    hashedNames.forEach(name -> names.add(name.value()));
    return names;
  }

  private static void addReferences(Set<String> names, JsonNode service, String field) {
    names.addAll(service.path("Spec").findValuesAsText(field));
    names.addAll(service.path("PreviousSpec").findValuesAsText(field));
  }

  private void prune(StackName stack, String kind, Set<String> inUse) {
    if (retryOnce(() -> list(kind, stack)) instanceof DockerApiResponse.Ok(JsonNode list)) {
      for (JsonNode object : list) {
        if (!inUse.contains(object.path("Spec").path("Name").asText())) {
          retryOnce(() -> remove(kind, object.path("ID").asText()));
        }
      }
    }
  }
}
