package org.personalcontainers.gluster.command;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.status.Brick;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;

/**
 * The brick and self-heal daemon processes from {@code volume status}. Gluster silently omits nodes
 * whose glusterd does not respond.
 */
public record BrickProcesses(
    Map<String, Map<GlusterVolumeInfo.BrickAddress, ProcessStatus>> byVolume,
    Map<String, Map<PeerId, ProcessStatus>> selfHealDaemons,
    Map<String, Optional<String>> localSelfHealPids) {
  public static final BrickProcesses NONE = new BrickProcesses(Map.of(), Map.of(), Map.of());

  private static final String SELF_HEAL_DAEMON = "Self-heal Daemon";

  /** The PID distinguishes a restarted process from the previous one. */
  public record ProcessStatus(Brick.State state, String pid) {}

  public BrickProcesses {
    byVolume = Map.copyOf(byVolume);
    selfHealDaemons = Map.copyOf(selfHealDaemons);
    localSelfHealPids = Map.copyOf(localSelfHealPids);
  }

  public static BrickProcesses of(XmlElement output) {
    List<XmlElement> volumes = output.at("volStatus", "volumes").all("volume");
    return new BrickProcesses(
        perVolume(volumes, BrickProcesses::bricksIn),
        perVolume(volumes, BrickProcesses::selfHealDaemonsIn),
        perVolume(volumes, BrickProcesses::localSelfHealPidIn));
  }

  private static <T> Map<String, T> perVolume(
      List<XmlElement> volumes, Function<XmlElement, T> parser) {
    return volumes.stream()
        .collect(toMap(volume -> volume.requiredText("volName"), parser, (first, second) -> first));
  }

  private static Map<GlusterVolumeInfo.BrickAddress, ProcessStatus> bricksIn(XmlElement volume) {
    return volume.all("node").stream()
        .filter(BrickProcesses::isBrick)
        .collect(
            toMap(BrickProcesses::location, BrickProcesses::process, (first, second) -> first));
  }

  /** There is one per responding member, and none for a volume without replicas. */
  private static Map<PeerId, ProcessStatus> selfHealDaemonsIn(XmlElement volume) {
    return volume.all("node").stream()
        .filter(BrickProcesses::isSelfHealDaemon)
        .collect(toMap(BrickProcesses::host, BrickProcesses::process, (first, second) -> first));
  }

  private static Optional<String> localSelfHealPidIn(XmlElement volume) {
    return volume.all("node").stream()
        .filter(node -> isSelfHealDaemon(node) && node.requiredText("path").equals("localhost"))
        .map(BrickProcesses::process)
        .filter(process -> process.state() == Brick.State.ONLINE)
        .map(ProcessStatus::pid)
        .findFirst();
  }

  /** Other daemons are in the same list, with a host name instead of the path. */
  private static boolean isBrick(XmlElement node) {
    return node.requiredText("path").startsWith("/");
  }

  private static boolean isSelfHealDaemon(XmlElement node) {
    return node.find("hostname").filter(name -> name.text().equals(SELF_HEAL_DAEMON)).isPresent();
  }

  private static PeerId host(XmlElement node) {
    return new PeerId(node.requiredText("peerid"));
  }

  private static GlusterVolumeInfo.BrickAddress location(XmlElement node) {
    return new GlusterVolumeInfo.BrickAddress(
        host(node), GlusterVolumeInfo.path(node.requiredText("path")));
  }

  private static ProcessStatus process(XmlElement node) {
    boolean online = node.number("status") == 1;
    return new ProcessStatus(
        online ? Brick.State.ONLINE : Brick.State.OFFLINE, node.requiredText("pid"));
  }

  /** A volume is listed, without bricks, even if none of its nodes responds. */
  public boolean includes(GlusterVolumeInfo volume) {
    return byVolume.containsKey(volume.name().value());
  }

  public Map<GlusterVolumeInfo.BrickAddress, ProcessStatus> of(GlusterVolumeInfo volume) {
    return byVolume.getOrDefault(volume.name().value(), Map.of());
  }

  public Brick.State of(GlusterVolumeInfo volume, GlusterVolumeInfo.BrickAddress location) {
    return Optional.ofNullable(of(volume).get(location))
        .map(ProcessStatus::state)
        .orElse(Brick.State.UNKNOWN);
  }

  public Map<PeerId, ProcessStatus> selfHealDaemons(VolumeName volume) {
    return selfHealDaemons.getOrDefault(volume.value(), Map.of());
  }

  /** Returns the PID of this node's self-heal daemon, if it runs one for the volume. */
  public Optional<String> localSelfHealPid(VolumeName volume) {
    return localSelfHealPids.getOrDefault(volume.value(), Optional.empty());
  }
}
