package org.personalcontainers.core.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedSet;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.json.JsonText;
import org.personalcontainers.core.json.JsonValue;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.MachineStatus;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.Subnet;
import org.personalcontainers.core.value.VolumeName;

/**
 * What the host checks need in addition to the node's status.
 *
 * @param swarmConflicts the Docker options that are incompatible with swarm mode
 * @param listeners the listening sockets
 * @param routes the IPv4 routes
 * @param ufwUnconfigured whether ufw is enabled and blocks a port that containers need on their
 *     node
 * @param clock according to the kernel, whichever time service runs
 */
public record HostFacts(
    Fact<SortedSet<String>> swarmConflicts,
    Fact<List<Listener>> listeners,
    Fact<List<Route>> routes,
    boolean ufwUnconfigured,
    Optional<MachineStatus.ClockSync> clock,
    Optional<String> glusterVersion,
    Optional<GlusterUsage> glusterUsage,
    Optional<String> resticVersion) {

  /**
   * What an adoption must know about the volumes of a node that has not joined.
   *
   * @param clients the other machines that are connected to glusterd, as peers or with a mount
   * @param splitBrain the volumes that have files in split-brain
   */
  public record GlusterUsage(SortedSet<IpAddress> clients, SortedSet<VolumeName> splitBrain) {}

  /**
   * A listening socket.
   *
   * @param port such as {@code 2377/tcp}
   */
  public record Listener(String port, String program) {}

  /**
   * A route.
   *
   * @param dockerBridge whether Docker created the device
   */
  public record Route(Subnet destination, String device, boolean dockerBridge) {}

  /** The part of a join request's status that an observation does not have. */
  public record Attachment(Optional<HostFacts> hostFacts) {}

  /** Adds these facts to an encoded observation. Readers of the observation ignore them. */
  public String attachTo(String observation) {
    SequencedMap<String, JsonValue> fields =
        new LinkedHashMap<>(
            ((JsonValue.Fields) JsonText.parse(observation.getBytes(UTF_8))).fields());
    fields.put("hostFacts", JsonCodec.of(HostFacts.class).toTree(this));
    return JsonText.compact(new JsonValue.Fields(fields));
  }

  /** Returns empty if the observation has no valid facts. */
  public static Optional<HostFacts> attachedTo(String observation) {
    try {
      return JsonCodec.large(Attachment.class).read(observation.getBytes(UTF_8)).hostFacts();
    } catch (DecodeException e) {
      return Optional.empty();
    }
  }
}
