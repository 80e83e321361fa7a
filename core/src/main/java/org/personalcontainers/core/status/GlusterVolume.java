package org.personalcontainers.core.status;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.VolumeName;

/**
 * A volume as reported by one Gluster peer.
 *
 * @param pendingHeals the number of entries that are pending heal
 * @param selfHealOffline the peers whose self-heal daemon is not running; if absent, no daemon
 *     counts as stopped
 */
public record GlusterVolume(
    VolumeName name,
    VolumeId id,
    State state,
    int replicas,
    int arbiters,
    List<Brick> bricks,
    SortedMap<String, String> options,
    Fact<Integer> pendingHeals,
    Optional<SortedSet<PeerId>> selfHealOffline) {
  public GlusterVolume {
    bricks = List.copyOf(bricks);
    options = SortedCopies.copy(options);
    selfHealOffline = selfHealOffline.map(SortedCopies::copy);
  }

  /** Returns whether any self-heal daemon has stopped. Only starting the volume restarts it. */
  public boolean hasSelfHealOffline() {
    return selfHealOffline.filter(peers -> !peers.isEmpty()).isPresent();
  }

  /** The volume status in Gluster. */
  public enum State {
    CREATED,
    STARTED,
    STOPPED
  }

  /** Returns a builder for a started volume with one replica per brick and nothing to heal. */
  public static Builder builder(VolumeName name, VolumeId id, List<Brick> bricks) {
    return new GlusterVolume(
            name,
            id,
            State.STARTED,
            bricks.size(),
            0,
            bricks,
            new TreeMap<>(),
            Fact.known(0),
            Optional.empty())
        .toBuilder();
  }

  public Builder toBuilder() {
    return new Builder(this);
  }

  /** Builds a modified copy. */
  public static final class Builder {
    private final VolumeName name;
    private final VolumeId id;
    private State state;
    private int replicas;
    private int arbiters;
    private List<Brick> bricks;
    private SortedMap<String, String> options;
    private Fact<Integer> pendingHeals;
    private Optional<SortedSet<PeerId>> selfHealOffline;

    private Builder(GlusterVolume from) {
      name = from.name;
      id = from.id;
      state = from.state;
      replicas = from.replicas;
      arbiters = from.arbiters;
      bricks = from.bricks;
      options = from.options;
      pendingHeals = from.pendingHeals;
      selfHealOffline = from.selfHealOffline;
    }

    public Builder state(State value) {
      state = value;
      return this;
    }

    public Builder replicas(int value) {
      replicas = value;
      return this;
    }

    public Builder arbiters(int value) {
      arbiters = value;
      return this;
    }

    public Builder bricks(List<Brick> value) {
      bricks = value;
      return this;
    }

    public Builder options(SortedMap<String, String> value) {
      options = value;
      return this;
    }

    public Builder pendingHeals(Fact<Integer> value) {
      pendingHeals = value;
      return this;
    }

    public Builder selfHealOffline(Optional<SortedSet<PeerId>> value) {
      selfHealOffline = value;
      return this;
    }

    public GlusterVolume build() {
      return new GlusterVolume(
          name, id, state, replicas, arbiters, bricks, options, pendingHeals, selfHealOffline);
    }
  }
}
