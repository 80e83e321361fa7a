package org.personalcontainers.cli.client;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.SupportFiles;

/** The endpoints that pcctl calls on the local agent's socket if there may be no manager. */
public final class AgentSocketEndpoints {
  public static final ApiEndpoint<NoBody, Candidates> LIST_JOIN_REQUESTS =
      ApiEndpoint.declare("GET", "/v1/join-requests", "List the nodes that request to join")
          .returns(Candidates.class);
  public static final ApiEndpoint<NoBody, NoBody> START_MANAGER =
      ApiEndpoint.declare("POST", "/v1/manager", "Start the manager on this node")
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, DiagnosticReport> RUN_DIAGNOSTICS =
      ApiEndpoint.declare("POST", "/v1/diagnostics", "Run the checks on this node")
          .returns(DiagnosticReport.class);

  public static final ApiEndpoint<NoBody, SupportFiles> GET_SUPPORT_FILES =
      ApiEndpoint.declare("GET", "/v1/support-files", "Get the logs and diagnostics of this node")
          .returns(SupportFiles.class);

  private AgentSocketEndpoints() {}
}
