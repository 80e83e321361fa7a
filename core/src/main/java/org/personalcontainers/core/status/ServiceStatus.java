package org.personalcontainers.core.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.HostPath;

/**
 * A service of a stack, as reported by the swarm managers.
 *
 * @param digest the digest that the image is pinned to
 * @param content the content hash from the service's label; empty if another tool deployed the
 *     service
 * @param desired the desired number of tasks
 * @param running the number of running tasks
 * @param error why a task exited or failed to start, if fewer tasks run than desired
 * @param version increases with every change to the service
 * @param replicas the number of replicas in the service's spec; empty for global services and jobs
 * @param updateStart identifies swarm's last update of the service; a rollback does not change it
 * @param lastExit present if a container exited and the service has not recovered from it
 * @param pinnedTo its bind mounts, if it is pinned to a node because one of them is in a local
 *     volume
 * @param ingressNames the host names and Traefik names in its labels, if another tool deployed it
 * @param placement reported only while a node is paused or drained
 * @param database true for a recognized database, whose tasks run only when it accepts connections;
 *     otherwise empty
 * @param awaitsHealthcheck true if a container has started and has not passed its health check yet;
 *     otherwise empty
 * @param scheduling empty for a service that runs on every node, or that another tool deployed
 */
public record ServiceStatus(
    String image,
    Optional<String> digest,
    Optional<ContentHash> content,
    int desired,
    int running,
    Rollout rollout,
    Optional<TaskError> error,
    long version,
    Optional<Integer> replicas,
    Optional<Instant> updateStart,
    Optional<Exit> lastExit,
    Optional<List<HostPath>> pinnedTo,
    Optional<SortedSet<String>> ingressNames,
    Optional<Placement> placement,
    Optional<Boolean> database,
    Optional<Boolean> awaitsHealthcheck,
    Optional<Scheduling> scheduling) {
  public ServiceStatus {
    database = database.filter(value -> value);
    awaitsHealthcheck = awaitsHealthcheck.filter(value -> value);
  }

  /**
   * What a node needs to run a task.
   *
   * @param constraints without those that make the service follow its block volumes or the owner of
   *     its network
   * @param reservedMemory in MiB
   * @param prePull whether nodes pull the image before they get a task
   */
  public record Scheduling(List<String> constraints, long reservedMemory, boolean prePull) {
    public Scheduling {
      constraints = List.copyOf(constraints);
    }
  }

  /**
   * Where the tasks run.
   *
   * @param nodes the nodes with a running task, including tasks that are stopping
   * @param assigned the nodes with a task that swarm is not stopping
   * @param replaceable whether a rolling update keeps the service available, and needs nothing from
   *     a node but the constraints
   */
  public record Placement(
      SortedSet<SwarmNodeId> nodes,
      SortedSet<SwarmNodeId> assigned,
      boolean replaceable,
      List<String> constraints) {}

  /**
   * The exit of a container.
   *
   * @param container the container's ID; empty if it could not be started
   * @param isCrashLoop whether the containers of one replica keep exiting
   */
  public record Exit(Optional<String> container, boolean isCrashLoop) {}

  /** The state of the last update. */
  public enum Rollout {
    /** There was no update, or it has completed. */
    STEADY,
    UPDATING,
    /** Swarm paused the update because the new tasks failed. */
    PAUSED,
    ROLLING_BACK,
    /** The new tasks failed and the previous version was restored. */
    ROLLED_BACK;

    /** Returns whether the update is paused, rolling back or rolled back. */
    public boolean hasFailed() {
      return switch (this) {
        case STEADY, UPDATING -> false;
        case PAUSED, ROLLING_BACK, ROLLED_BACK -> true;
      };
    }
  }

  /** Returns whether all desired tasks are running and no update is in progress. */
  public boolean isHealthy() {
    return rollout == Rollout.STEADY && running >= desired;
  }

  /**
   * Returns whether the last update belongs to the deployment. The version alone does not show
   * this, because it also increases when swarm finishes the rollback of an earlier deployment.
   */
  public boolean wasUpdatedBy(DesiredStack.Running deployment) {
    return version > deployment.since()
        && updateStart.filter(deployment.earlierUpdates().orElse(List.of())::contains).isEmpty();
  }

  /** Returns whether this is a database that should accept connections, and does not. */
  public boolean isUnavailableDatabase() {
    return database.isPresent() && running == 0 && desired > 0;
  }

  /** Returns whether this is a database that is initializing or recovering. */
  public boolean isStartingDatabase() {
    return isUnavailableDatabase() && awaitsHealthcheck.isPresent() && !isCrashLooping();
  }

  public boolean hasError(TaskError.Cause cause) {
    return error.filter(found -> found.cause() == cause).isPresent();
  }

  /** Also true during the moments in which the restarted container runs. */
  public boolean isCrashLooping() {
    return lastExit.filter(Exit::isCrashLoop).isPresent();
  }

  /** Returns the image with its digest, or empty if it is not a valid reference. */
  public Optional<ImageReference> pinnedImage() {
    return ImageReference.parse(image + digest.map(value -> "@" + value).orElse(""));
  }

  /** Returns a builder for a healthy service with one task. */
  public static Builder builder(String image) {
    return new ServiceStatus(
            image,
            Optional.empty(),
            Optional.empty(),
            1,
            1,
            Rollout.STEADY,
            Optional.empty(),
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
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
    private String image = ServiceStatus.this.image;
    private Optional<String> digest = ServiceStatus.this.digest;
    private Optional<ContentHash> content = ServiceStatus.this.content;
    private int desired = ServiceStatus.this.desired;
    private int running = ServiceStatus.this.running;
    private Rollout rollout = ServiceStatus.this.rollout;
    private Optional<TaskError> error = ServiceStatus.this.error;
    private long version = ServiceStatus.this.version;
    private Optional<Integer> replicas = ServiceStatus.this.replicas;
    private Optional<Instant> updateStart = ServiceStatus.this.updateStart;
    private Optional<Exit> lastExit = ServiceStatus.this.lastExit;
    private Optional<List<HostPath>> pinnedTo = ServiceStatus.this.pinnedTo;
    private Optional<Placement> placement = ServiceStatus.this.placement;
    private Optional<Boolean> database = ServiceStatus.this.database;
    private Optional<Boolean> awaitsHealthcheck = ServiceStatus.this.awaitsHealthcheck;

    private Optional<Scheduling> scheduling = ServiceStatus.this.scheduling;

    private Builder() {}

    public Builder image(String value) {
      image = value;
      return this;
    }

    public Builder digest(Optional<String> value) {
      digest = value;
      return this;
    }

    public Builder content(Optional<ContentHash> value) {
      content = value;
      return this;
    }

    public Builder desired(int value) {
      desired = value;
      return this;
    }

    public Builder running(int value) {
      running = value;
      return this;
    }

    public Builder rollout(Rollout value) {
      rollout = value;
      return this;
    }

    public Builder error(Optional<TaskError> value) {
      error = value;
      return this;
    }

    public Builder version(long value) {
      version = value;
      return this;
    }

    public Builder replicas(Optional<Integer> value) {
      replicas = value;
      return this;
    }

    public Builder updateStart(Optional<Instant> value) {
      updateStart = value;
      return this;
    }

    public Builder lastExit(Optional<Exit> value) {
      lastExit = value;
      return this;
    }

    public Builder pinnedTo(List<HostPath> value) {
      pinnedTo = Optional.of(List.copyOf(value)).filter(paths -> !paths.isEmpty());
      return this;
    }

    public Builder placement(Optional<Placement> value) {
      placement = value;
      return this;
    }

    public Builder database(boolean value) {
      database = Optional.of(value);
      return this;
    }

    public Builder awaitsHealthcheck(boolean value) {
      awaitsHealthcheck = Optional.of(value);
      return this;
    }

    public Builder scheduling(Scheduling value) {
      scheduling = Optional.of(value);
      return this;
    }

    public ServiceStatus build() {
      return new ServiceStatus(
          image,
          digest,
          content,
          desired,
          running,
          rollout,
          error,
          version,
          replicas,
          updateStart,
          lastExit,
          pinnedTo,
          ingressNames,
          placement,
          database,
          awaitsHealthcheck,
          scheduling);
    }
  }
}
