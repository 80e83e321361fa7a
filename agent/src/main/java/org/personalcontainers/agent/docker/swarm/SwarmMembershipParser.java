package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Optional;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmMembership;
import org.personalcontainers.core.status.SwarmNodeId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;

/** Derives this node's swarm membership from {@code GET /info}. */
public final class SwarmMembershipParser {
  private final JsonNode swarm;
  private final SwarmNodeCertificate certificate;

  private SwarmMembershipParser(JsonNode swarm, SwarmNodeCertificate certificate) {
    this.swarm = swarm;
    this.certificate = certificate;
  }

  /**
   * Parses the response.
   *
   * @param root the node's root directory, as this process sees it
   */
  public static Fact<SwarmMembership> parse(JsonNode info, Path root) {
    return new SwarmMembershipParser(info.path("Swarm"), SwarmNodeCertificate.of(info, root))
        .toFact();
  }

  private Fact<SwarmMembership> toFact() {
    String state = text("LocalNodeState");
    return switch (state) {
      case "inactive" -> Fact.known(new SwarmMembership.Inactive());
      case "active" -> Fact.known(member());
      case "pending" -> pending();
      case "error" -> error();
      case "locked" -> Fact.unknown("the swarm is locked; to unlock it, run: docker swarm unlock");
      default -> Fact.unknown("Docker reports the unknown swarm state \"" + state + "\"");
    };
  }

  private SwarmMembership.Member member() {
    return new SwarmMembership.Member(
        new SwarmNodeId(text("NodeID")), role(), swarmId(), address());
  }

  /**
   * A demotion is complete only when the new certificate arrives, seconds after the daemon's swarm
   * manager stops. A node that is promoted in between takes half a minute to become a swarm
   * manager.
   */
  private SwarmRole role() {
    boolean isManager = swarm.path("ControlAvailable").asBoolean();
    return isManager ? SwarmRole.MANAGER : certificate.role().orElse(SwarmRole.WORKER);
  }

  /** Docker reports an empty ID while the swarm has no leader. */
  private Optional<SwarmId> swarmId() {
    String id = swarm.path("Cluster").path("ID").asText();
    return id.isEmpty() ? Optional.empty() : Optional.of(new SwarmId(id));
  }

  /**
   * Returns the address that the node joined with. Docker stores it and uses it for overlay
   * networks.
   */
  private Optional<IpAddress> address() {
    return InvalidValueException.ifValid(() -> new IpAddress(text("NodeAddr")));
  }

  /**
   * A pending node with a node ID is a member that is waiting for its swarm managers, as all nodes
   * do after a power cut. Leaving would destroy a swarm manager. Only a node without an ID is
   * joining.
   */
  private Fact<SwarmMembership> pending() {
    boolean joining = text("NodeID").isEmpty() && !swarm.path("ControlAvailable").asBoolean();
    return joining
        ? Fact.known(new SwarmMembership.Pending(describeJoin()))
        : Fact.unknown("the node is in a swarm that has no leader: " + text("Error"));
  }

  private String describeJoin() {
    String remote = swarm.path("RemoteManagers").path(0).path("Addr").asText("a swarm manager");
    return "joining through " + remote + ": " + text("Error");
  }

  private Fact<SwarmMembership> error() {
    String error = text("Error");
    return CertificateValidityError.parse(error).isPresent()
        ? Fact.known(new SwarmMembership.ClockSkew(error))
        : Fact.unknown("Docker swarm mode failed: " + error);
  }

  private String text(String field) {
    return swarm.path(field).asText();
  }
}
