package org.personalcontainers.core.status;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.core.volume.VolumeId;

/**
 * A volume as reported by one Gluster peer.
 *
 * @param pendingHeals the number of entries that are pending heal
 * @param selfHealOffline the peers whose self-heal daemon is not running; if absent, no daemon
 *     counts as stopped
 * @param healTarget the peer whose brick has the outdated copies; absent if it is not known, and at
 *     the start of a heal
 * @param healFixLoaded whether the self-heal daemon of the reporting peer has loaded the heal fix;
 *     absent if it is not known, or the peer runs no daemon for this volume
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
    Optional<SortedSet<PeerId>> selfHealOffline,
    Optional<PeerId> healTarget,
    Optional<Boolean> healFixLoaded) {
  /** The option that pauses healing while a brick is added. */
  public static final String SELF_HEAL_OPTION = "cluster.self-heal-daemon";

  /** The script in the agent's package that builds and selects the heal fix. See ADR 92. */
  public static final String HEAL_FIX_SCRIPT = "/usr/share/personal-containers/heal-fix/heal-fix";

  public GlusterVolume {
    bricks = List.copyOf(bricks);
    options = SortedCopies.copy(options);
    selfHealOffline = selfHealOffline.map(SortedCopies::copy);
  }

  /** Returns whether any self-heal daemon has stopped. Only starting the volume restarts it. */
  public boolean hasSelfHealOffline() {
    return selfHealOffline.filter(peers -> !peers.isEmpty()).isPresent();
  }

  /** Returns true only if the reporting peer's self-heal daemon is known to lack the heal fix. */
  public boolean lacksHealFix() {
    return healFixLoaded.equals(Optional.of(false));
  }

  public boolean allBricksOnline() {
    return bricks.stream().allMatch(Brick::isOnline);
  }

  /** Returns false if the number of pending heals is unknown. */
  public boolean isHealed() {
    return pendingHeals.equals(Fact.known(0));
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
            Optional.empty(),
            Optional.empty(),
            Optional.empty())
        .toBuilder();
  }

  public Builder toBuilder() {
    return new Builder();
  }

  /** Builds a modified copy. */
  public final class Builder {
    private State state = GlusterVolume.this.state;
    private int replicas = GlusterVolume.this.replicas;
    private int arbiters = GlusterVolume.this.arbiters;
    private List<Brick> bricks = GlusterVolume.this.bricks;
    private SortedMap<String, String> options = GlusterVolume.this.options;
    private Fact<Integer> pendingHeals = GlusterVolume.this.pendingHeals;
    private Optional<SortedSet<PeerId>> selfHealOffline = GlusterVolume.this.selfHealOffline;
    private Optional<Boolean> healFixLoaded = GlusterVolume.this.healFixLoaded;

    private Builder() {}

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

    public Builder healFixLoaded(Optional<Boolean> value) {
      healFixLoaded = value;
      return this;
    }

    public GlusterVolume build() {
      return new GlusterVolume(
          name,
          id,
          state,
          replicas,
          arbiters,
          bricks,
          options,
          pendingHeals,
          selfHealOffline,
          healTarget,
          healFixLoaded);
    }
  }
}
