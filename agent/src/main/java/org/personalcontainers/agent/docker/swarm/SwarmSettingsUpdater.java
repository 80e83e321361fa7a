package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.function.Supplier;
import org.personalcontainers.agent.docker.client.DockerApiClient;
import org.personalcontainers.agent.docker.client.DockerApiResponse;
import org.personalcontainers.agent.docker.client.DockerResults;
import org.personalcontainers.core.port.DaemonResult;

/** Updates swarm-wide settings. Works only on a swarm manager. */
public record SwarmSettingsUpdater(DockerApiClient api) {
  /**
   * A node that is off when its certificate expires cannot rejoin. Docker's default of 90 days is
   * too short for a node that is off for a season.
   */
  private static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(3650);

  public static void setCertificateLifetime(ObjectNode spec) {
    spec.withObject("/CAConfig").put("NodeCertExpiry", CERTIFICATE_LIFETIME.toNanos());
  }

  /**
   * Applies the settings again. Docker stores them only after it has created the swarm, and may
   * have been interrupted before that.
   */
  public DaemonResult applyDefaults() {
    return api.getAndApply(
        "/swarm",
        swarm -> {
          ObjectNode spec = swarm.path("Spec").deepCopy();
          setCertificateLifetime(spec);
          return DockerResults.from(update(SwarmNodeMapper.version(swarm), spec));
        });
  }

  public DaemonResult setHeartbeat(Duration heartbeat, long version) {
    return api.getAndApply(
        "/swarm",
        swarm ->
            SwarmNodeMapper.heartbeat(swarm).equals(heartbeat)
                ? new DaemonResult.Done()
                : setHeartbeat(swarm, heartbeat, version));
  }

  private DaemonResult setHeartbeat(JsonNode swarm, Duration heartbeat, long version) {
    ObjectNode spec = swarm.path("Spec").deepCopy();
    spec.withObject("/Dispatcher").put("HeartbeatPeriod", heartbeat.toNanos());
    return writeIfVersionMatches(swarm, version, () -> update(version, spec));
  }

  private DockerApiResponse update(long version, JsonNode spec) {
    return api.post("/swarm/update?version=" + version, spec);
  }

  /**
   * Writes the object back only if the version that was read is the version that the step was
   * planned for.
   */
  public static DaemonResult writeIfVersionMatches(
      JsonNode object, long version, Supplier<DockerApiResponse> write) {
    long actual = SwarmNodeMapper.version(object);
    return actual == version
        ? DockerResults.from(write.get())
        : new DaemonResult.Outdated(
            "the swarm object is at version " + actual + ", expected " + version);
  }
}
