package org.personalcontainers.gluster.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.status.GlusterVolume;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/** A volume's configuration from {@code volume info}, without its runtime status. */
public record GlusterVolumeInfo(
    VolumeName name,
    VolumeId id,
    GlusterVolume.State state,
    int replicas,
    int arbiters,
    List<BrickAddress> bricks,
    SortedMap<String, String> options) {
  public GlusterVolumeInfo {
    bricks = List.copyOf(bricks);
    options = SortedCopies.copy(options);
  }

  /** A directory on a pool member. */
  public record BrickAddress(PeerId host, HostPath path) {}

  public boolean isStarted() {
    return state == GlusterVolume.State.STARTED;
  }

  public static List<GlusterVolumeInfo> parseAll(XmlElement output) {
    List<GlusterVolumeInfo> volumes = new ArrayList<>();
    for (XmlElement volume : output.at("volInfo", "volumes").all("volume")) {
      name(volume).ifPresent(name -> volumes.add(of(name, volume)));
    }
    return List.copyOf(volumes);
  }

  /** A volume whose name is not valid in cluster.yml is not managed and is skipped. */
  private static Optional<VolumeName> name(XmlElement volume) {
    return InvalidValueException.ifValid(() -> new VolumeName(volume.requiredText("name")));
  }

  private static GlusterVolumeInfo of(VolumeName name, XmlElement volume) {
    return new GlusterVolumeInfo(
        name,
        new VolumeId(volume.requiredText("id")),
        state(volume.number("status")),
        volume.number("replicaCount"),
        volume.number("arbiterCount"),
        volume.at("bricks").all("brick").stream().map(GlusterVolumeInfo::parseBrick).toList(),
        options(volume));
  }

  private static GlusterVolume.State state(int status) {
    return switch (status) {
      case 0 -> GlusterVolume.State.CREATED;
      case 1 -> GlusterVolume.State.STARTED;
      case 2 -> GlusterVolume.State.STOPPED;
      default -> throw new GlusterOutputException("unknown volume status " + status);
    };
  }

  private static BrickAddress parseBrick(XmlElement brick) {
    String name = brick.requiredText("name");
    return new BrickAddress(
        new PeerId(brick.requiredText("hostUuid")), path(name.substring(name.indexOf(':') + 1)));
  }

  static HostPath path(String path) {
    try {
      return new HostPath(path);
    } catch (InvalidValueException e) {
      throw new GlusterOutputException("invalid brick path " + path, e);
    }
  }

  private static SortedMap<String, String> options(XmlElement volume) {
    TreeMap<String, String> options = new TreeMap<>();
    volume
        .find("options")
        .ifPresent(all ->
            all.all("option")
                .forEach(
                    option -> options.put(option.requiredText("name"), option.at("value").text())));
    return options;
  }
}
