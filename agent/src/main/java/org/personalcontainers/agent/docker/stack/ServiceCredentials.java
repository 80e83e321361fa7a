package org.personalcontainers.agent.docker.stack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.agent.docker.client.TaskListReader;
import org.personalcontainers.agent.docker.registry.DockerRegistryApi;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.status.ServiceStatus.Rollout;

/**
 * Gives services their registry credentials. Swarm stores one with each service and sends it to the
 * nodes that run its tasks. The API never returns it, so a label records which one it is.
 */
public record ServiceCredentials(List<RegistryCredential> credentials) {
  static final String LABEL = "org.personalcontainers.registry-login";

  /**
   * Returns whether a deployment must send credentials, even empty ones. Otherwise swarm keeps a
   * service's old credential and sends it to the registry of the new image.
   */
  boolean isNeeded(List<StackServiceJson> running) {
    return !credentials.isEmpty()
        || running.stream().anyMatch(service -> !service.registryLogin().isEmpty());
  }

  /** Returns the stack with the label on each service that gets a credential. */
  RenderedStack label(RenderedStack stack) {
    if (credentials.isEmpty()
        || !(ComposeYaml.parseStored("-", stack.compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed parsed)) {
      return stack;
    }
    Map<ServiceName, String> ids = new TreeMap<>();
    parsed
        .file()
        .services()
        .forEach(
            (name, service) -> find(service.image()).ifPresent(one -> ids.put(name, one.id())));
    return stack.withCompose(ComposeYaml.withDeployLabel(parsed.file(), LABEL, ids));
  }

  /**
   * Returns a config.json for the docker CLI. Each registry has an entry, even an empty one,
   * because the CLI otherwise tries other ports of the host and installed credential helpers.
   */
  String clientConfig(ComposeFile file) {
    ObjectNode config = JsonNodeFactory.instance.objectNode();
    ObjectNode auths = config.putObject("auths");
    for (ComposeService service : file.services().values()) {
      ImageReference.parse(service.image())
          .map(image -> auths.putObject(image.registry().serverAddress()))
          .ifPresent(
              entry -> find(service.image()).ifPresent(one -> entry.put("auth", one.basicAuth())));
    }
    return config.toString();
  }

  private Optional<RegistryCredential> find(String image) {
    return RegistryCredential.find(credentials, image);
  }

  /**
   * Updates the services that have another credential. Swarm replaces no running task for that.
   * Skips a service during an update, which would lose its rollback target.
   */
  public RegistryResponse apply(DockerApiClient api) {
    List<String> outdated = new ArrayList<>();
    DockerApiResponse listed =
        api.forEach(
            DockerApiClient.filtered("/services", "label", List.of(ServiceHashLabel.NAME)),
            json ->
                StackServiceJson.parse(json)
                    .filter(this::isOutdated)
                    .ifPresent(service -> outdated.add(service.id())));
    return Stream.concat(Stream.of(listed), outdated.stream().map(id -> update(api, id)))
        .toList()
        .stream()
        .filter(response -> !(response instanceof DockerApiResponse.Ok))
        .findFirst()
        .<RegistryResponse>map(failed ->
            new RegistryResponse.Failed(RegistryResponse.Cause.OTHER, DockerResults.reason(failed)))
        .orElseGet(RegistryResponse.Done::new);
  }

  private boolean isOutdated(StackServiceJson service) {
    Rollout rollout = service.status().rollout();
    // A scheduled job gets the credential with each run.
    return !service.isScheduled()
        && rollout != Rollout.UPDATING
        && rollout != Rollout.ROLLING_BACK
        && !service
            .registryLogin()
            .equals(find(service.image()).map(RegistryCredential::id).orElse(""));
  }

  private DockerApiResponse update(DockerApiClient api, String id) {
    DockerApiResponse response = api.get("/services/" + id);
    return response instanceof DockerApiResponse.Ok(JsonNode json)
        ? StackServiceJson.parse(json)
            .filter(service -> isOutdated(service) && !wouldRunAgain(api, service))
            .map(service -> update(api, service))
            .orElse(DockerApiClient.EMPTY)
        : response;
  }

  /** Any update restarts the completed tasks of a job or a one-time service. */
  private static boolean wouldRunAgain(DockerApiClient api, StackServiceJson service) {
    if (!service.isJob() && !service.canComplete()) {
      return false;
    }
    return !(api.list(TaskListReader.KIND, "service", List.of(service.id()))
            instanceof DockerApiResponse.Ok(JsonNode tasks))
        || tasks
            .valueStream()
            .map(task -> task.at("/Status/State").asText())
            .anyMatch(
                state -> state.equals("complete") || (service.isJob() && state.equals("running")));
  }

  DockerApiResponse update(DockerApiClient api, StackServiceJson service) {
    Optional<RegistryCredential> credential = find(service.image());
    JsonNode spec = service.json().path("Spec").deepCopy();
    ObjectNode labels = spec.withObject("/Labels");
    credential.ifPresentOrElse(one -> labels.put(LABEL, one.id()), () -> labels.remove(LABEL));
    return api.post(
        "/services/" + service.id() + "/update?version=" + service.status().version(),
        DockerRegistryApi.authHeader(credential),
        spec);
  }
}
