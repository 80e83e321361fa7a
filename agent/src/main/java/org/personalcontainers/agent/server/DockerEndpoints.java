package org.personalcontainers.agent.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.personalcontainers.agent.docker.IngressContainer;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.stack.DockerVolumeReader;
import org.personalcontainers.agent.docker.stack.ScheduledJobRunner;
import org.personalcontainers.agent.docker.stack.StackTaskReader;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.cluster.NodeTasks;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.TaskDistribution;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.HttpProbe;
import org.personalcontainers.transport.http.ServerRequest;

/**
 * The endpoints that list Docker's objects. Tasks and resources are known only on a swarm manager.
 */
public final class DockerEndpoints {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private final DockerApiClient api;
  private final DockerVolumeReader volumes;
  private final IngressContainer ingress;

  /**
   * Creates the endpoints.
   *
   * @param largeResponseLock held while reading a large Docker response
   */
  public DockerEndpoints(Path docker, Lock largeResponseLock) {
    this.api = new DockerApiClient(docker, TIMEOUT, largeResponseLock);
    this.volumes = new DockerVolumeReader(docker);
    this.ingress = new IngressContainer(docker);
  }

  public StackTasks stackTasks(ServerRequest request) throws IOException {
    return new StackTaskReader(api).read(request.require(ApiParameters.STACK));
  }

  public NodeTasks nodeTasks(ServerRequest request) throws IOException {
    return new StackTaskReader(api).read(request.require(ApiParameters.NODE));
  }

  public JobList.Run advance(JobList.AgentRequest request) throws IOException {
    return new ScheduledJobRunner(api).advance(request);
  }

  public TaskDistribution distribution() throws IOException {
    return new StackTaskReader(api).distribution();
  }

  public DockerVolumes volumes(ServerRequest request) throws IOException {
    return AgentRoute.known(volumes.list(request.require(AgentEndpoints.SIZES)));
  }

  public ExternalResource.Names resources(ServerRequest request) throws IOException {
    ExternalResource.Kind kind = request.require(AgentEndpoints.KIND);
    List<String> names = new ArrayList<>();
    if (kind == ExternalResource.Kind.NETWORK) {
      api.forEach(
              DockerApiClient.filtered("/networks", "scope", List.of("swarm")),
              network -> names.add(network.path("Name").asText()))
          .orThrow();
      // Without a swarm leader, the list silently omits the swarm's networks. This request fails.
      api.get("/swarm").orThrow();
    } else {
      api.forEach(
              "/" + kind.noun() + "s",
              object -> names.add(object.path("Spec").path("Name").asText()))
          .orThrow();
    }
    return new ExternalResource.Names(names);
  }

  /** Sends a health check to the internal entry point, which the leader may be unable to reach. */
  public ProbeResponse probeInternalIngress(ServerRequest request) {
    String host = request.require(AgentEndpoints.HTTP_HOST);
    String path = request.require(AgentEndpoints.HTTP_PATH);
    return new ProbeResponse(
        ingress
            .internalEntryPoint()
            .flatMap(
                address -> new HttpProbe(address, host, path).probe().stream().boxed().findAny()));
  }

  /** The leader cannot probe the ingress of its own node from the outside. */
  public ProbeResponse.Ports probeIngress(ServerRequest request) {
    return new ProbeResponse.Ports(
        HttpProbe.isIngressUp(request.require(AgentEndpoints.ADDRESS).value(), 80, 443));
  }
}
