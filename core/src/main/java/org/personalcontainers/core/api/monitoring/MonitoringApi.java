package org.personalcontainers.core.api.monitoring;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.AFTER_EVENT;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.EVENT_LIMIT;
import static org.personalcontainers.core.api.ApiParameters.EVENT_SEVERITY;
import static org.personalcontainers.core.api.ApiParameters.EVENT_SUBJECT;
import static org.personalcontainers.core.api.ApiParameters.EVENT_TYPE;
import static org.personalcontainers.core.api.ApiParameters.FINDING_CODE;
import static org.personalcontainers.core.api.ApiParameters.HASH;
import static org.personalcontainers.core.api.ApiParameters.NODE;
import static org.personalcontainers.core.api.ApiParameters.WAIT;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoint.Routing;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.health.HealthReport;

/** The endpoints for status, health, usage, events and alerts. */
public final class MonitoringApi {
  public static final ApiEndpoint<NoBody, ClusterStatus> GET_STATUS =
      declare("GET", "/v1/status", "Get the cluster status")
          .role(VIEWER)
          .parameters(HASH, WAIT)
          .returns(ClusterStatus.class);

  public static final ApiEndpoint<NoBody, ClusterUpdate> WATCH =
      declare(
              "GET",
              "/v1/watch",
              "Stream the status and the stacks as they change; sends a message at least every 3 seconds, also without a leader")
          .role(VIEWER)
          .streams(ClusterUpdate.class);

  public static final ApiEndpoint<NoBody, HealthReport> GET_HEALTH =
      declare("GET", "/v1/health", "Get the health of the cluster and its findings")
          .role(VIEWER)
          .returns(HealthReport.class);

  public static final ApiEndpoint<NoBody, DiagnosticReport> RUN_DIAGNOSTICS =
      declare(
              "POST",
              "/v1/diagnostics",
              "Run the host checks and active probes on all nodes; needs no quorum, and takes up to 35 seconds")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .idempotent()
          .returns(DiagnosticReport.class);

  public static final ApiEndpoint<NoBody, SupportFiles> GET_SUPPORT_FILES =
      declare(
              "GET",
              "/v1/support-files",
              "Get the status, spec and events for a support bundle, without secrets")
          .role(ADMIN)
          .routing(Routing.LEADER_IF_CONNECTED)
          .returns(SupportFiles.class);

  public static final ApiEndpoint<NoBody, SupportFiles> GET_NODE_SUPPORT_FILES =
      declare(
              "GET",
              "/v1/nodes/{node}/support-files",
              "Get the logs and diagnostics of a node for a support bundle, without secrets")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .parameters(NODE)
          .returns(SupportFiles.class);

  public static final ApiEndpoint<NoBody, ClusterUsage> GET_USAGE =
      declare(
              "GET",
              "/v1/usage",
              "Get the current resource usage of nodes and services; the first request takes a"
                  + " second")
          .role(VIEWER)
          .routing(Routing.LOCAL)
          .returns(ClusterUsage.class);

  public static final ApiEndpoint<NoBody, RecentUsage> GET_RECENT_USAGE =
      declare("GET", "/v1/usage/recent", "Get the resource usage of all nodes in the last hour")
          .role(VIEWER)
          .routing(Routing.LOCAL)
          .returns(RecentUsage.class);

  public static final ApiEndpoint<NoBody, ClusterUsage.History> GET_NODE_USAGE =
      declare(
              "GET",
              "/v1/usage/nodes/{node}",
              "Get the resource usage of a node in the last 24 hours; starts when this manager"
                  + " started")
          .role(VIEWER)
          .routing(Routing.LOCAL)
          .parameters(NODE)
          .returns(ClusterUsage.History.class);

  public static final ApiEndpoint<NoBody, ClusterUsage.History> GET_SERVICE_USAGE =
      declare(
              "GET",
              "/v1/usage/services/{service}",
              "Get the resource usage of a service in the last 24 hours; empty if it did not run")
          .role(VIEWER)
          .routing(Routing.LOCAL)
          .parameters(ApiParameters.SWARM_SERVICE)
          .returns(ClusterUsage.History.class);

  public static final ApiEndpoint<NoBody, EventList> LIST_EVENTS =
      declare("GET", "/v1/events", "List events")
          .role(VIEWER)
          .routing(Routing.LEADER_IF_CONNECTED)
          .parameters(EVENT_TYPE, EVENT_SEVERITY, EVENT_SUBJECT, AFTER_EVENT, EVENT_LIMIT, WAIT)
          .returns(EventList.class);

  public static final ApiEndpoint<NoBody, ClusterEvent> STREAM_EVENTS =
      declare(
              "GET",
              "/v1/events/stream",
              "Stream stored events; the `Last-Event-ID` header overrides `after` and is valid on"
                  + " every manager; the stream ends, and 503 is returned, while the manager has no"
                  + " leader")
          .role(VIEWER)
          .parameters(EVENT_TYPE, EVENT_SEVERITY, EVENT_SUBJECT, AFTER_EVENT)
          .streams(ClusterEvent.class);

  public static final ApiEndpoint<NoBody, AlertList> LIST_ALERTS =
      declare("GET", "/v1/alerts", "List the alert channels, unresolved alerts and mutes")
          .role(VIEWER)
          .routing(Routing.LEADER_IF_CONNECTED)
          .returns(AlertList.class);

  public static final ApiEndpoint<NoBody, AlertList.TestResult> TEST_ALERTS =
      declare(
              "POST",
              "/v1/alerts/test",
              "Send a test notification to each channel; the response has the result of each")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(AlertList.TestResult.class);

  public static final ApiEndpoint<AlertList.MuteRequest, AlertList.Mute> MUTE_ALERT =
      declare("PUT", "/v1/alerts/mutes/{code}", "Send no alerts with this code for a time")
          .role(ADMIN)
          .parameters(FINDING_CODE, DRY_RUN)
          .body(AlertList.MuteRequest.class)
          .idempotent()
          .returns(AlertList.Mute.class);

  public static final ApiEndpoint<NoBody, NoBody> UNMUTE_ALERT =
      declare("DELETE", "/v1/alerts/mutes/{code}", "End a mute")
          .role(ADMIN)
          .parameters(FINDING_CODE, DRY_RUN)
          .returns(NoBody.class);

  private MonitoringApi() {}
}
