package org.personalcontainers.core.api.workload;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.STACK;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.DEPLOYER;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;

/** The endpoints for Git sources. */
public final class SourceApi {
  public static final ApiEndpoint<NoBody, SourceList> LIST_SOURCES =
      declare("GET", "/v1/sources", "List the Git repositories that the cluster follows")
          .role(VIEWER)
          .returns(SourceList.class);

  public static final ApiEndpoint<SourceList.SetRequest, SourceList.Source> SET_SOURCE =
      declare(
              "PUT",
              "/v1/sources/{source}",
              "Follow a Git repository, or replace the settings of a source")
          .role(ADMIN)
          .parameters(ApiParameters.SOURCE, DRY_RUN)
          .body(SourceList.SetRequest.class)
          .returns(SourceList.Source.class);

  public static final ApiEndpoint<SourceList.SyncRequest, SourceList.Source> SYNC_SOURCE =
      declare("POST", "/v1/sources/{source}/sync", "Poll a source now; only an admin can force it")
          .role(DEPLOYER)
          .parameters(ApiParameters.SOURCE, DRY_RUN)
          .body(SourceList.SyncRequest.class)
          .returns(SourceList.Source.class);

  public static final ApiEndpoint<NoBody, SourceList.Source> ATTACH_STACK =
      declare(
              "PUT",
              "/v1/sources/{source}/stacks/{stack}",
              "Let a source deploy over an existing stack")
          .role(ADMIN)
          .parameters(ApiParameters.SOURCE, STACK, DRY_RUN)
          .returns(SourceList.Source.class);

  public static final ApiEndpoint<NoBody, SourceList.Source> DETACH_STACK =
      declare(
              "DELETE",
              "/v1/sources/{source}/stacks/{stack}",
              "Stop deploying a stack from a source; the stack keeps running")
          .role(ADMIN)
          .parameters(ApiParameters.SOURCE, STACK, DRY_RUN)
          .returns(SourceList.Source.class);

  public static final ApiEndpoint<NoBody, NoBody> REMOVE_SOURCE =
      declare(
              "DELETE",
              "/v1/sources/{source}",
              "Stop following a repository; its stacks keep running")
          .role(ADMIN)
          .parameters(ApiParameters.SOURCE, DRY_RUN)
          .returns(NoBody.class);

  private SourceApi() {}
}
