package org.personalcontainers.agent.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.personalcontainers.agent.jobs.MonotonicClock;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;

/** Reads the swarm's nodes and managers from the local Docker daemon. */
public record SwarmMemberReader(Path docker, MonotonicClock clock, Duration timeout) {
  private static final String ADDRESS = "Addr";
  private static final String NAME = "Hostname";

  /** Creates a reader for the daemon at the given socket. */
  public static SwarmMemberReader of(Path docker) {
    return new SwarmMemberReader(docker, MonotonicClock.system(), DockerQuerySession.TIMEOUT);
  }

  /** Returns the host names of all swarm nodes, without domain. Works only on a swarm manager. */
  Fact<Set<String>> names() {
    return DockerQuerySession.run(
        docker,
        clock,
        timeout,
        session ->
            session.list("/nodes", SwarmMemberReader::name).stream()
                .map(node -> NodeName.withoutDomain(node.path(NAME).asText()))
                .collect(Collectors.toSet()));
  }

  private static ObjectNode name(JsonNode node) {
    String name = node.path("Description").path(NAME).asText();
    return JsonNodeFactory.instance.objectNode().put(NAME, name);
  }

  /**
   * Returns the addresses of the swarm managers. Works on every swarm node. May block for a few
   * seconds.
   */
  public Fact<Set<IpAddress>> managers() {
    return DockerQuerySession.run(
        docker,
        clock,
        timeout,
        session -> addresses(session.object("/info").path("Swarm").path("RemoteManagers")));
  }

  static Set<IpAddress> addresses(Iterable<? extends JsonNode> managers) {
    Set<IpAddress> addresses = new LinkedHashSet<>();
    managers.forEach(
        manager -> parseAddress(manager.path(ADDRESS).asText()).ifPresent(addresses::add));
    return addresses;
  }

  /** Removes the port from a manager's address, and the brackets from an IPv6 address. */
  private static Optional<IpAddress> parseAddress(String hostAndPort) {
    return InvalidValueException.ifValid(
        () -> new IpAddress(hostAndPort.replaceFirst("^(?:\\[(.*)]|([0-9.]*)):[0-9]+$", "$1$2")));
  }
}
