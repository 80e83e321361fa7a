package org.personalcontainers.manager.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.events.EventStream;
import org.personalcontainers.transport.http.ServerResponse;

/** Endpoints for the event log. */
final class EventEndpoints {
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(3);

  /** A quarter of the server's limit, so that one user cannot block the others. */
  private static final int MAX_STREAMS_PER_USER = 4;

  private final ApiContext context;

  private final StreamLimiter limiter =
      new StreamLimiter("event", MAX_STREAMS_PER_USER, Integer.MAX_VALUE);

  EventEndpoints(ApiContext context) {
    this.context = context;
  }

  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(MonitoringApi.LIST_EVENTS, this::list),
        new ApiRoute(MonitoringApi.STREAM_EVENTS, this::stream));
  }

  private EventList list(ApiRequest apiRequest) throws InterruptedException {
    Optional<Long> after = apiRequest.query(ApiParameters.AFTER_EVENT);
    context.eventLog().await(after.orElse(0L), StatusEndpoints.waitTimeout(apiRequest));
    EventList list = context.eventLog().list(after.orElse(0L), filter(apiRequest));
    return apiRequest
        .query(ApiParameters.EVENT_LIMIT)
        .map(limit -> after.map(id -> list.oldest(limit, id)).orElseGet(() -> list.newest(limit)))
        .orElse(list);
  }

  private static Predicate<ClusterEvent> filter(ApiRequest apiRequest) {
    var type = apiRequest.query(ApiParameters.EVENT_TYPE);
    var severity = apiRequest.query(ApiParameters.EVENT_SEVERITY);
    var subject = apiRequest.query(ApiParameters.EVENT_SUBJECT);
    return event ->
        type.map(event.type()::equals).orElse(true)
            && severity.map(lowest -> event.severity().compareTo(lowest) >= 0).orElse(true)
            && subject.map(filter -> filter.matches(event.subject())).orElse(true);
  }

  /** A manager without a leader receives no events, so it sends its clients to another manager. */
  private ServerResponse stream(ApiRequest apiRequest) {
    long after =
        lastEventId(apiRequest).or(() -> apiRequest.query(ApiParameters.AFTER_EVENT)).orElse(0L);
    if (hasLostLeader()) {
      throw new ApiException(
          ErrorCode.NO_LEADER,
          "new events cannot be stored while the cluster has no leader",
          "to list this manager's pending events, run: pcctl events");
    }
    EventStream stream =
        new EventStream(
            context.eventLog(),
            filter(apiRequest),
            () -> !hasLostLeader() && apiRequest.isStillAuthorized(),
            KEEP_ALIVE);
    return limiter.open(apiRequest.caller().name(), out -> stream.write(after, out));
  }

  private boolean hasLostLeader() {
    return context.cluster().isMember()
        && context.cluster().raftRole() instanceof RaftRole.NoLeader;
  }

  private static Optional<Long> lastEventId(ApiRequest apiRequest) {
    try {
      return apiRequest.request().header("Last-Event-ID").map(ApiParameters.AFTER_EVENT::parse);
    } catch (IllegalArgumentException e) {
      throw ApiException.badRequest(
          "invalid header \"Last-Event-ID\": " + e.getMessage(), "send the ID of an event");
    }
  }
}
