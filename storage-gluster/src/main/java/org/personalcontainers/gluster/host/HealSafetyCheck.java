package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.spec.VolumeName;
import org.personalcontainers.core.status.Fact;

/**
 * Prevents a heal of a volume while a node cannot reach one of its bricks. Gluster could take that
 * brick as the source, and overwrite the node's latest writes on the others. See ADR 91.
 */
record HealSafetyCheck(GlusterCli gluster) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String LOCAL = "localhost";

  /** The addresses that are connected to a brick. Its own node appears as {@link #LOCAL}. */
  private record BrickClients(String node, Set<String> addresses) {}

  /** Starts the heal, unless that is unsafe now. */
  DaemonResult startIfSafe(VolumeName volume, Supplier<DaemonResult> heal) {
    GlusterReply reply = listClients(volume);
    return reply instanceof GlusterReply.Success
        ? blocker(reply).<DaemonResult>map(DaemonResult.Busy::new).orElseGet(heal)
        : reply.toResult();
  }

  /** Returns why a heal must not start now. */
  Optional<String> blocker(VolumeName volume) {
    return blocker(listClients(volume));
  }

  private static Optional<String> blocker(GlusterReply clients) {
    return switch (clients.toFact(HealSafetyCheck::parse)) {
      case Fact.Known<List<BrickClients>>(List<BrickClients> bricks) ->
          findUnreachable(bricks)
              .map(
                  node ->
                      "not all nodes are connected to the brick on %s; check the network between them"
                          .formatted(node));
      case Fact.Unknown<List<BrickClients>>(String reason) -> Optional.of(reason);
    };
  }

  private GlusterReply listClients(VolumeName volume) {
    return gluster.run(TIMEOUT, "volume", "status", volume.value(), "clients");
  }

  /** Compares nodes and not connections, because short-lived clients come and go. */
  private static Optional<String> findUnreachable(List<BrickClients> bricks) {
    long nodes =
        bricks.stream()
            .flatMap(brick -> brick.addresses().stream())
            .filter(address -> !address.equals(LOCAL))
            .distinct()
            .count();
    return bricks.stream()
        .filter(brick -> brick.addresses().size() < nodes)
        .map(BrickClients::node)
        .findFirst();
  }

  private static List<BrickClients> parse(XmlElement output) {
    return output.at("volStatus", "volumes", "volume").all("node").stream()
        .filter(node -> node.requiredText("path").startsWith("/"))
        .map(brick -> new BrickClients(brick.requiredText("hostname"), addresses(brick)))
        .toList();
  }

  private static Set<String> addresses(XmlElement brick) {
    return brick.find("clientsStatus").stream()
        .flatMap(status -> status.all("client").stream())
        .map(client -> client.requiredText("hostname").replaceFirst(":\\d+$", ""))
        .map(address -> address.startsWith("127.") ? LOCAL : address)
        .collect(Collectors.toSet());
  }
}
