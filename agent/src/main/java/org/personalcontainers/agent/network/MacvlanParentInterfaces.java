package org.personalcontainers.agent.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;

/**
 * Lists the network interfaces that can be the parent of a macvlan network, with or without an
 * address.
 */
public record MacvlanParentInterfaces(NodeFileSystem files, CommandRunner runner) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Returns all names of each interface, because the kernel accepts alternative names too. Returns
   * empty if they cannot be listed.
   */
  public Optional<SortedSet<String>> names() {
    return runner.run(TIMEOUT, List.of("ip", "-j", "link", "show")).output().flatMap(this::names);
  }

  private Optional<SortedSet<String>> names(String json) {
    SortedSet<String> names = new TreeSet<>();
    try {
      for (JsonNode link : JSON.readTree(json)) {
        if (!isUnplugged(link) && !isWireless(link)) {
          names.add(link.path("ifname").asText());
          link.path("altnames").forEach(altName -> names.add(altName.asText()));
        }
      }
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
    names.removeIf(HostAddresses::isContainerInterface);
    return Optional.of(names).filter(found -> !found.isEmpty());
  }

  private static boolean isUnplugged(JsonNode link) {
    return link.path("flags").valueStream().anyMatch(flag -> flag.asText().equals("NO-CARRIER"));
  }

  /** Access points drop frames from a container's own MAC address. */
  private boolean isWireless(JsonNode link) {
    return files.exists("/sys/class/net/" + link.path("ifname").asText() + "/wireless");
  }
}
