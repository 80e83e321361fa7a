package org.personalcontainers.core.api.workload;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.HealthGate;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.Finding;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.status.FailoverObstacle;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * All stacks, including those that were deployed directly with Docker.
 *
 * @param hash identifies this response; a request that passes it blocks until the list changes
 * @param updates the services with automatic updates that do not run the newest image
 * @param findings the health findings that concern these stacks; they do not affect the hash
 * @param ageSeconds present if it includes the last known status of slow nodes
 */
public record StackList(
    String hash,
    List<Stack> stacks,
    List<ImageUpdate> updates,
    List<Finding> findings,
    Optional<Long> ageSeconds) {
  public StackList {
    stacks = List.copyOf(stacks);
    updates = List.copyOf(updates);
    List<EventSubject> subjects = stacks.stream().map(Stack::subject).toList();
    findings =
        findings.stream().filter(finding -> subjects.stream().anyMatch(finding::concerns)).toList();
  }

  /** For stacks without image updates and findings. */
  public StackList(String hash, List<Stack> stacks) {
    this(hash, stacks, List.of(), List.of(), Optional.empty());
  }

  /** Returns whether a finding explains the state of the service. */
  public boolean explains(StackName stack, ServiceName service) {
    EventSubject subject = EventSubject.Kind.SERVICE.named(stack + "_" + service);
    return findings.stream().anyMatch(finding -> finding.concerns(subject));
  }

  /** Returns the matching stacks with their updates. */
  public StackList filter(Predicate<Stack> predicate) {
    List<Stack> kept = stacks.stream().filter(predicate).toList();
    List<StackName> names = kept.stream().map(Stack::name).toList();
    return new StackList(
        hash,
        kept,
        updates.stream().filter(update -> names.contains(update.stack())).toList(),
        findings,
        ageSeconds);
  }

  /**
   * The result of the last registry check for a service.
   *
   * @param available the newer image; empty if the check failed
   * @param rolledBack whether that image was deployed and rolled back, so that it is not retried
   * @param error why the check failed
   */
  public record ImageUpdate(
      StackName stack,
      ServiceName service,
      Optional<ImageReference> available,
      boolean rolledBack,
      Optional<String> error) {}

  /**
   * One stack.
   *
   * @param note why it is not running; empty if it is running or the reason is unknown
   * @param urls the HTTPS URLs of the revision that runs
   * @param health the health check of the current deployment, if the stack is meant to run
   * @param startPeriodSeconds the longest time that the start periods of health checks give one of
   *     its services, whose replicas may start in turn; empty if it has no start period
   * @param ports the published ports, such as 8080/tcp
   * @param survivesNodeLoss whether it would come back if any one node died now; empty if that is
   *     unknown
   * @param failoverObstacles why it would not
   */
  public record Stack(
      StackName name,
      State state,
      String note,
      Optional<Source> source,
      List<Service> services,
      List<String> urls,
      Optional<HealthGate> health,
      Optional<Long> startPeriodSeconds,
      @StoredDefault("[]") List<String> ports,
      Optional<Boolean> survivesNodeLoss,
      @StoredDefault("[]") List<FailoverObstacle> failoverObstacles) {
    public Stack {
      services = List.copyOf(services);
      urls = List.copyOf(urls);
    }

    public EventSubject subject() {
      return EventSubject.Kind.STACK.named(name);
    }

    /** For a stack without URLs and without a health check. */
    public Stack(
        StackName name, State state, String note, Optional<Source> source, List<Service> services) {
      this(
          name,
          state,
          note,
          source,
          services,
          List.of(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          List.of());
    }
  }

  /** Who deployed the stack, when, from which file, and whether it is an app. */
  public record Source(ContentHash content, String file, boolean app, Instant at, String by) {}

  public record Service(
      ServiceName name, String image, int running, int desired, State state, String note) {}

  /** The state of a stack or service. */
  public enum State {
    /** Everything is running as deployed. */
    RUNNING,
    /** All tasks of a service that runs once have exited with code 0. */
    COMPLETED,
    /** The service is a scheduled job. Its runs are listed separately. */
    SCHEDULED,
    /** A service was scaled with Docker, so it does not run as deployed. */
    MODIFIED,
    /** The deployment or its health check is in progress. */
    STARTING,
    /** The service waits for another service of its stack. */
    WAITING,
    /** Some containers fail to start and swarm keeps retrying, or the health check failed. */
    FAILED,
    /** The update failed, and the previous version is running. */
    ROLLED_BACK,
    /** An operator removed it, and the removal is in progress. */
    REMOVING,
    /** An operator stopped it. It stays stopped until it is started again. */
    STOPPED,
    /** It was not deployed through this API and is left unchanged. */
    UNMANAGED,
    /** No swarm manager has reported its state. */
    UNKNOWN
  }
}
