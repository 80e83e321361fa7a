package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.disk.IoErrorText;

/**
 * Detects a partly initialized swarm. After a power cut during swarm init, Docker finds
 * certificates without their CA key and starts a swarm that looks normal, but that no node can
 * join. Docker reports this only when the swarm's settings are updated. A marker file exists from
 * before the init until the swarm is verified, and indicates when this check is needed.
 */
public final class IncompleteSwarmInitDetector {
  private static final String MARKER_FILE = "var/lib/personal-containers/agent/swarm-init-pending";
  private static final String DOCKER_CA_KEY_ERROR =
      "at least one valid, reachable external CA corresponding to the current CA certificate";

  private static final String NO_CA_KEY = "the swarm's CA key is missing";

  private final DurableFile marker;
  private final Supplier<DaemonResult> updateSettings;
  private boolean initRunning;

  /**
   * Creates a tracker.
   *
   * @param root the node's root directory, as this process sees it
   * @param updateSettings updates the swarm's settings to the values of a fully initialized swarm
   */
  public IncompleteSwarmInitDetector(Path root, Supplier<DaemonResult> updateSettings) {
    this.marker = new DurableFile(root.resolve(MARKER_FILE));
    this.updateSettings = updateSettings;
  }

  public DaemonResult init(Supplier<DaemonResult> operation) {
    try {
      markStarted();
      DaemonResult result = operation.get();
      if (result instanceof DaemonResult.Done) {
        removeMarker();
      }
      return isMissingCaKey(result)
          ? new DaemonResult.Indeterminate("swarm initialization is incomplete: " + NO_CA_KEY)
          : result;
    } catch (IOException e) {
      return new DaemonResult.Indeterminate(markerError(e));
    } finally {
      markStopped();
    }
  }

  /** Joins another swarm. Any earlier init on this node is no longer relevant. */
  public DaemonResult join(Supplier<DaemonResult> join) {
    try {
      removeMarker();
      return join.get();
    } catch (IOException e) {
      return new DaemonResult.Indeterminate(markerError(e));
    }
  }

  private synchronized void markStarted() throws IOException {
    initRunning = true;
    marker.write(new byte[0]);
  }

  private synchronized void markStopped() {
    initRunning = false;
  }

  private synchronized boolean isInitRunning() {
    return initRunning;
  }

  private synchronized void removeMarker() throws IOException {
    if (Files.exists(marker.path())) {
      marker.remove();
    }
  }

  /** Returns whether an init was started on this node and has not been verified. */
  public boolean isUnfinished() {
    return Files.exists(marker.path());
  }

  private static boolean isMissingCaKey(DaemonResult result) {
    return result instanceof DaemonResult.Rejected(String reason)
        && reason.contains(DOCKER_CA_KEY_ERROR);
  }

  /**
   * Returns the swarm membership, corrected for an incomplete init.
   *
   * @param info the response to {@code GET /info}
   * @param reported the membership parsed from that response
   */
  public Fact<SwarmMembership> verify(JsonNode info, Fact<SwarmMembership> reported) {
    if (!isUnfinished()) {
      return reported;
    }
    JsonNode swarm = info.path("Swarm");
    return switch (swarm.path("LocalNodeState").asText()) {
      case "active" -> swarm.path("ControlAvailable").asBoolean() ? probe(reported) : reported;
      case "error" ->
          reported instanceof Fact.Unknown<SwarmMembership>(String reason)
              ? incomplete(reason)
              : reported;
      default -> reported;
    };
  }

  private Fact<SwarmMembership> probe(Fact<SwarmMembership> reported) {
    if (isInitRunning()) {
      return Fact.unknown("swarm initialization is in progress");
    }
    DaemonResult result = updateSettings.get();
    if (isMissingCaKey(result)) {
      return incomplete(NO_CA_KEY);
    }
    return switch (result) {
      case DaemonResult.Done _ -> markComplete(reported);
      case DaemonResult.Rejected(String reason) -> unverified(reason);
      case DaemonResult.Busy(String reason) -> unverified(reason);
      case DaemonResult.Outdated(String reason) -> unverified(reason);
      case DaemonResult.Indeterminate(String reason) -> unverified(reason);
    };
  }

  private static Fact<SwarmMembership> unverified(String reason) {
    return Fact.unknown("cannot verify that swarm initialization completed: " + reason);
  }

  private String markerError(IOException e) {
    return "cannot update " + marker.path() + ": " + IoErrorText.of(e);
  }

  private static Fact<SwarmMembership> incomplete(String reason) {
    return Fact.known(new SwarmMembership.Pending("swarm initialization is incomplete: " + reason));
  }

  /** Keeps the marker if another init has started since the probe. */
  private synchronized Fact<SwarmMembership> markComplete(Fact<SwarmMembership> reported) {
    try {
      if (!initRunning) {
        removeMarker();
      }
      return reported;
    } catch (IOException e) {
      return Fact.unknown(markerError(e));
    }
  }
}
