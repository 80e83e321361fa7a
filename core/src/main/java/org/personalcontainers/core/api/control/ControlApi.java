package org.personalcontainers.core.api.control;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.APPROVAL;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.HASH;
import static org.personalcontainers.core.api.ApiParameters.REASON;
import static org.personalcontainers.core.api.ApiParameters.REJECT_OLD_REVISION;
import static org.personalcontainers.core.api.ApiParameters.REVISION;
import static org.personalcontainers.core.api.ApiParameters.WAIT;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;

/** The endpoints for cluster.yml, plans, approvals and operations. */
public final class ControlApi {
  public static final ApiEndpoint<NoBody, ApprovalList> LIST_APPROVALS =
      declare("GET", "/v1/approvals", "List pending approvals")
          .role(VIEWER)
          .returns(ApprovalList.class);

  public static final ApiEndpoint<NoBody, ApprovalList.Approval> APPROVE =
      declare(
              "POST",
              "/v1/approvals/{approval}",
              "Approve one step; 409 if cluster.yml has changed since the approval was requested")
          .role(ADMIN)
          .parameters(APPROVAL, DRY_RUN)
          .returns(ApprovalList.Approval.class);

  public static final ApiEndpoint<NoBody, OperationList> LIST_OPERATIONS =
      declare("GET", "/v1/operations", "List the running and the most recent operations")
          .role(VIEWER)
          .returns(OperationList.class);

  public static final ApiEndpoint<NoBody, OperationList.Item> GET_OPERATION =
      declare("GET", "/v1/operations/{operation}", "Get an operation and its progress")
          .role(VIEWER)
          .parameters(ApiParameters.OPERATION, HASH, WAIT)
          .returns(OperationList.Item.class);

  public static final ApiEndpoint<NoBody, OperationList.Item> CANCEL_OPERATION =
      declare(
              "POST",
              "/v1/operations/{operation}/cancel",
              "Cancel an operation; 409 if it has finished or cannot be canceled")
          .role(ADMIN)
          .parameters(ApiParameters.OPERATION, DRY_RUN)
          .returns(OperationList.Item.class);

  public static final ApiEndpoint<NoBody, OperationList.Item> RETRY_OPERATION =
      declare(
              "POST",
              "/v1/operations/{operation}/retry",
              "Allow a new attempt after an operation that cluster.yml requires has failed or was canceled")
          .role(ADMIN)
          .parameters(ApiParameters.OPERATION, DRY_RUN)
          .returns(OperationList.Item.class);

  public static final ApiEndpoint<NoBody, TimingTrace> GET_TRACE =
      declare(
              "GET",
              "/v1/trace",
              "Get the leader's recent operations and steps with their durations")
          .role(VIEWER)
          .returns(TimingTrace.class);

  public static final ApiEndpoint<NoBody, SpecRevision> GET_SPEC =
      declare(
              "GET",
              "/v1/spec",
              "Get cluster.yml as it was written, including comments and stack settings")
          .role(ADMIN)
          .returns(SpecRevision.class);

  public static final ApiEndpoint<SpecRevision, ApplySpecResult> APPLY_SPEC =
      declare(
              "PUT",
              "/v1/spec",
              "Apply cluster.yml; `revision` is the revision that the change is based on; an"
                  + " unchanged text writes nothing; 409 with a diff if the spec has changed since")
          .role(ADMIN)
          .parameters(REASON, REJECT_OLD_REVISION, DRY_RUN)
          .body(SpecRevision.class)
          .returns(ApplySpecResult.class);

  public static final ApiEndpoint<PlanResponse.Request, PlanResponse> PLAN_SPEC =
      declare(
              "POST",
              "/v1/plan",
              "Preview all steps for the current or a given cluster.yml, without changing anything")
          .role(VIEWER)
          .body(PlanResponse.Request.class)
          .idempotent()
          .returns(PlanResponse.class);

  public static final ApiEndpoint<NoBody, RevisionList> LIST_REVISIONS =
      declare("GET", "/v1/history", "List the last 100 revisions, newest first")
          .role(VIEWER)
          .returns(RevisionList.class);

  public static final ApiEndpoint<NoBody, RevisionList.Revision> GET_REVISION =
      declare("GET", "/v1/history/{revision}", "Get one revision in full")
          .role(ADMIN)
          .parameters(REVISION)
          .returns(RevisionList.Revision.class);

  public static final ApiEndpoint<RevisionList.RollbackTarget, ApplySpecResult> ROLLBACK_SPEC =
      declare("POST", "/v1/rollback", "Apply an older revision as a new one")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .body(RevisionList.RollbackTarget.class)
          .returns(ApplySpecResult.class);

  private ControlApi() {}
}
