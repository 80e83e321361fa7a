package org.personalcontainers.agent.docker.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.status.MacvlanNodeConfig;
import org.personalcontainers.core.status.SwarmNetwork;
import org.personalcontainers.core.value.InterfaceName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.Subnet;

/**
 * Converts between Docker's network JSON and the network status types. Networks with an unsupported
 * driver or name are omitted, because they cannot be in the cluster spec.
 */
public final class DockerNetworkMapper {
  private DockerNetworkMapper() {}

  public static SortedMap<NetworkName, SwarmNetwork> swarmNetworks(JsonNode list) {
    TreeMap<NetworkName, SwarmNetwork> networks = new TreeMap<>();
    for (JsonNode network : list) {
      swarmNetwork(network).ifPresent(parsed -> networks.put(parsed.name(), parsed));
    }
    return networks;
  }

  public static SortedMap<NetworkName, MacvlanNodeConfig> ranges(JsonNode list) {
    TreeMap<NetworkName, MacvlanNodeConfig> ranges = new TreeMap<>();
    for (JsonNode network : list) {
      range(network).ifPresent(parsed -> ranges.put(parsed.name(), parsed));
    }
    return ranges;
  }

  static boolean hasName(JsonNode list, NetworkName name) {
    return list.valueStream()
        .anyMatch(network -> network.path("Name").asText().equals(name.value()));
  }

  /**
   * The swarm reserves a network's name immediately, and assigns its driver and subnet a moment
   * later.
   */
  static boolean isBeingCreated(JsonNode list, NetworkName name) {
    for (JsonNode network : list) {
      if (network.path("Name").asText().equals(name.value())
          && network.path("Scope").asText().equals("swarm")
          && network.path("Driver").asText().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private static Optional<SwarmNetwork> swarmNetwork(JsonNode network) {
    boolean swarmScoped = network.path("Scope").asText().equals("swarm");
    if (!swarmScoped || network.path("Ingress").asBoolean()) {
      return Optional.empty();
    }
    try {
      return parseByDriver(network);
    } catch (InvalidValueException e) {
      return Optional.empty();
    }
  }

  private static Optional<SwarmNetwork> parseByDriver(JsonNode network) {
    NetworkName name = new NetworkName(network.path("Name").asText());
    return switch (network.path("Driver").asText()) {
      case "overlay" -> Optional.of(overlay(name, network));
      case "macvlan" -> Optional.of(macvlan(name, network));
      default -> Optional.empty();
    };
  }

  private static SwarmNetwork overlay(NetworkName name, JsonNode network) {
    String subnet = network.path("IPAM").path("Config").path(0).path("Subnet").asText();
    JsonNode encrypted = network.path("Options").path("encrypted");
    return new SwarmNetwork.Overlay(
        name,
        subnet.isEmpty() ? Optional.empty() : Optional.of(Subnet.parse(subnet)),
        network.path("Attachable").asBoolean(),
        encrypted.isTextual() && !encrypted.asText().equals("false"));
  }

  private static SwarmNetwork macvlan(NetworkName name, JsonNode network) {
    String configuration = network.path("ConfigFrom").path("Network").asText();
    return new SwarmNetwork.Macvlan(name, new NetworkName(configuration));
  }

  private static Optional<MacvlanNodeConfig> range(JsonNode network) {
    if (!network.path("ConfigOnly").asBoolean()) {
      return Optional.empty();
    }
    JsonNode addresses = network.path("IPAM").path("Config").path(0);
    return InvalidValueException.ifValid(() ->
        new MacvlanNodeConfig(
            new NetworkName(network.path("Name").asText()),
            Subnet.parse(addresses.path("Subnet").asText()),
            new IpAddress(addresses.path("Gateway").asText()),
            new InterfaceName(network.path("Options").path("parent").asText()),
            Subnet.parse(addresses.path("IPRange").asText())));
  }

  static JsonNode createRequest(MacvlanNodeConfig range) {
    ObjectNode network = baseRequest(range.name(), "macvlan").put("ConfigOnly", true);
    network
        .putObject("IPAM")
        .putArray("Config")
        .addObject()
        .put("Subnet", range.subnet().toString())
        .put("Gateway", range.gateway().toString())
        .put("IPRange", range.range().toString());
    network.putObject("Options").put("parent", range.parent().toString());
    return network;
  }

  /**
   * Returns the request body that creates the network.
   *
   * @param mtu the MTU of the interface that carries overlay traffic
   */
  static JsonNode createRequest(SwarmNetwork network, int mtu) {
    return switch (network) {
      case SwarmNetwork.Overlay overlay -> createRequest(overlay, mtu);
      case SwarmNetwork.Macvlan macvlan -> createRequest(macvlan);
    };
  }

  /** Docker subtracts the VXLAN and encryption overhead from the MTU itself. */
  private static JsonNode createRequest(SwarmNetwork.Overlay overlay, int mtu) {
    ObjectNode network =
        baseRequest(overlay.name(), "overlay")
            .put("Scope", "swarm")
            .put("Attachable", overlay.attachable());
    overlay
        .subnet()
        .ifPresent(subnet ->
            network
                .putObject("IPAM")
                .putArray("Config")
                .addObject()
                .put("Subnet", subnet.toString()));
    if (overlay.encrypted()) {
      network.withObject("/Options").put("encrypted", "");
    }
    if (mtu < UnderlayInterface.DEFAULT_MTU) {
      network.withObject("/Options").put("com.docker.network.driver.mtu", String.valueOf(mtu));
    }
    return network;
  }

  private static JsonNode createRequest(SwarmNetwork.Macvlan macvlan) {
    ObjectNode network =
        baseRequest(macvlan.name(), "macvlan").put("Scope", "swarm").put("Attachable", true);
    network.putObject("ConfigFrom").put("Network", macvlan.configuration().value());
    return network;
  }

  private static ObjectNode baseRequest(NetworkName name, String driver) {
    return JsonNodeFactory.instance.objectNode().put("Name", name.value()).put("Driver", driver);
  }

  /** Returns whether an existing network matches the desired one. */
  static boolean satisfies(SortedMap<NetworkName, SwarmNetwork> networks, SwarmNetwork desired) {
    SwarmNetwork actual = networks.get(desired.name());
    return actual != null && (actual.equals(desired) || matchesAnySubnet(desired, actual));
  }

  /** If no subnet is specified, any subnet that Docker chose is accepted. */
  private static boolean matchesAnySubnet(SwarmNetwork desired, SwarmNetwork actual) {
    return desired instanceof SwarmNetwork.Overlay requested
        && actual instanceof SwarmNetwork.Overlay existing
        && requested.subnet().isEmpty()
        && requested.attachable() == existing.attachable()
        && requested.encrypted() == existing.encrypted();
  }
}
