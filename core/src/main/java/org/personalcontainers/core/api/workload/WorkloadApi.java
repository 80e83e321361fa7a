package org.personalcontainers.core.api.workload;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.DOMAIN;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.EXEC_SESSION;
import static org.personalcontainers.core.api.ApiParameters.HASH;
import static org.personalcontainers.core.api.ApiParameters.LEADER_ONLY;
import static org.personalcontainers.core.api.ApiParameters.LOG_AFTER;
import static org.personalcontainers.core.api.ApiParameters.LOG_FAILED;
import static org.personalcontainers.core.api.ApiParameters.LOG_SERVICE;
import static org.personalcontainers.core.api.ApiParameters.LOG_SINCE;
import static org.personalcontainers.core.api.ApiParameters.LOG_TAIL;
import static org.personalcontainers.core.api.ApiParameters.STACK;
import static org.personalcontainers.core.api.ApiParameters.STACK_REVISION;
import static org.personalcontainers.core.api.ApiParameters.WAIT;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.DEPLOYER;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoint.Routing;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppSpec;

/** The endpoints for stacks, apps, images and certificates. */
public final class WorkloadApi {
  public static final ApiEndpoint<NoBody, StackList> LIST_STACKS =
      declare("GET", "/v1/stacks", "List stacks and their state")
          .role(VIEWER)
          .parameters(HASH, WAIT, LEADER_ONLY)
          .returns(StackList.class);

  public static final ApiEndpoint<NoBody, StackSource> GET_STACK_SOURCE =
      declare(
              "GET",
              "/v1/stacks/{stack}/source",
              "Get the stack's current compose file and its settings")
          .role(DEPLOYER)
          .parameters(STACK)
          .returns(StackSource.class);

  public static final ApiEndpoint<NoBody, StackDetails> GET_STACK =
      declare(
              "GET",
              "/v1/stacks/{stack}",
              "Get the file, settings and URLs of a stack's current revision")
          .role(DEPLOYER)
          .parameters(STACK, STACK_REVISION)
          .returns(StackDetails.class);

  public static final ApiEndpoint<NoBody, StackPasswordList> READ_STACK_PASSWORDS =
      declare(
              "POST",
              "/v1/stacks/{stack}/passwords",
              "Read the passwords of a stack, and record an event")
          .role(ADMIN)
          .parameters(STACK)
          .idempotent()
          .returns(StackPasswordList.class);

  public static final ApiEndpoint<NoBody, StackOwners> LIST_STACK_OWNERS =
      declare(
              "GET",
              "/v1/stack-owners",
              "List the stacks that belong to a user, and not to the admins")
          .role(VIEWER)
          .returns(StackOwners.class);

  public static final ApiEndpoint<StackOwners.Change, StackOwners> SET_STACK_OWNER =
      declare(
              "PUT",
              "/v1/stacks/{stack}/owner",
              "Give a stack to a user or to the admins; 403 if a user cannot have its settings")
          .role(ADMIN)
          .parameters(STACK, DRY_RUN)
          .body(StackOwners.Change.class)
          .idempotent()
          .returns(StackOwners.class);

  public static final ApiEndpoint<NoBody, StackHistory> GET_STACK_HISTORY =
      declare("GET", "/v1/stacks/{stack}/history", "List the revisions of a stack")
          .role(VIEWER)
          .parameters(STACK)
          .returns(StackHistory.class);

  public static final ApiEndpoint<NoBody, StackTasks> LIST_STACK_TASKS =
      declare("GET", "/v1/stacks/{stack}/tasks", "List the tasks of a stack")
          .role(VIEWER)
          .parameters(STACK)
          .returns(StackTasks.class);

  public static final ApiEndpoint<NoBody, StackLogs> GET_STACK_LOGS =
      declare("GET", "/v1/stacks/{stack}/logs", "Get container logs")
          .role(DEPLOYER)
          .parameters(STACK, LOG_SERVICE, LOG_TAIL, LOG_SINCE, LOG_FAILED, LOG_AFTER, WAIT)
          .returns(StackLogs.class);

  public static final ApiEndpoint<FileTransfers.UploadRequest, FileTransfers.Upload>
      BEGIN_FILE_UPLOAD =
          declare("POST", "/v1/stacks/{stack}/files/uploads", "Begin an upload to a mount")
              .role(DEPLOYER)
              .routing(Routing.LOCAL)
              .parameters(STACK, ApiParameters.FILE_PATH)
              .body(FileTransfers.UploadRequest.class)
              .returns(FileTransfers.Upload.class);

  public static final ApiEndpoint<ExecRequest, ExecEvent> EXEC =
      declare(
              "POST",
              "/v1/stacks/{stack}/exec",
              "Run a command in a container and stream its output; closing the stream sends SIGHUP"
                  + " to the command")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .body(ExecRequest.class)
          .streams(ExecEvent.class);

  public static final ApiEndpoint<ExecInput, ExecInput.Result> SEND_EXEC_INPUT =
      declare(
              "POST",
              "/v1/exec/{session}",
              "Send standard input or a new terminal size to a running exec session; send it to the"
                  + " manager that streams the output, with the same credentials. If the result says"
                  + " that the input was not accepted, send it again. The session ends if it gets no"
                  + " request for two minutes")
          .role(DEPLOYER)
          .routing(Routing.LOCAL)
          .parameters(EXEC_SESSION)
          .body(ExecInput.class)
          .returns(ExecInput.Result.class);

  public static final ApiEndpoint<DeployStackRequest, DeployStackResult> DEPLOY_STACK =
      declare("POST", "/v1/stacks/{stack}", "Deploy a stack")
          .role(DEPLOYER)
          .parameters(STACK, ApiParameters.NO_BACKUP, DRY_RUN)
          .body(DeployStackRequest.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<DeployComposeRequest, DeployStackResult> DEPLOY_COMPOSE =
      declare(
              "POST",
              "/v1/stacks/{stack}/compose",
              "Create a stack from compose text, or change its text and keep its values and files; 409 unless baseRevision is the stack's revision")
          .role(DEPLOYER)
          .parameters(STACK, ApiParameters.NO_BACKUP, DRY_RUN)
          .body(DeployComposeRequest.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<AppChange, DeployStackResult> CREATE_APP =
      declare("POST", "/v1/apps/{stack}", "Deploy an image as a new app; 409 if the stack exists")
          .role(DEPLOYER)
          .parameters(STACK, ApiParameters.NO_BACKUP, DRY_RUN)
          .body(AppChange.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<AppChange, DeployStackResult> DEPLOY_APP =
      declare(
              "PUT",
              "/v1/apps/{stack}",
              "Create or replace an app; omitted settings are reset, but an omission never makes the app public or removes its logins")
          .role(DEPLOYER)
          .parameters(STACK, ApiParameters.OVERWRITE, ApiParameters.NO_BACKUP, DRY_RUN)
          .body(AppChange.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<AppChange, DeployStackResult> UPDATE_APP =
      declare(
              "POST",
              "/v1/apps/{stack}/update",
              "Change the named settings of an app, and keep the others")
          .role(DEPLOYER)
          .parameters(STACK, ApiParameters.NO_BACKUP, DRY_RUN)
          .body(AppChange.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<NoBody, ImageList> LIST_IMAGES =
      declare("GET", "/v1/images", "List the pushed images on each node")
          .role(VIEWER)
          .returnsLarge(ImageList.class);

  public static final ApiEndpoint<PushedImage, PushedImage.Missing> PUSH_IMAGE =
      declare("POST", "/v1/images", "Store an image for all nodes, or list its missing chunks")
          .role(DEPLOYER)
          .body(PushedImage.class)
          .idempotent()
          .returns(PushedImage.Missing.class);

  public static final ApiEndpoint<PushedImage.Chunk, NoBody> PUSH_IMAGE_CHUNK =
      declare("POST", "/v1/image-chunks", "Store a part of an image")
          .role(DEPLOYER)
          .body(PushedImage.Chunk.class)
          .idempotent()
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, ImageList.Pruned> PRUNE_IMAGES =
      declare(
              "DELETE",
              "/v1/images",
              "Delete the pushed images that are older than an hour and in no stored revision")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(ImageList.Pruned.class);

  public static final ApiEndpoint<NoBody, JobList> LIST_JOBS =
      declare(
              "GET",
              "/v1/stacks/{stack}/jobs",
              "List the scheduled jobs of a stack with their last runs")
          .role(VIEWER)
          .parameters(STACK)
          .returns(JobList.class);

  public static final ApiEndpoint<JobList.RunRequest, JobList.Run> RUN_JOB =
      declare("POST", "/v1/stacks/{stack}/jobs", "Start a scheduled job now")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .body(JobList.RunRequest.class)
          .returns(JobList.Run.class);

  public static final ApiEndpoint<NoBody, AppSpec> GET_APP =
      declare("GET", "/v1/apps/{stack}", "Get the settings of an app, without secret values")
          .role(DEPLOYER)
          .parameters(STACK)
          .returns(AppSpec.class);

  public static final ApiEndpoint<NoBody, Catalogue.Directory> GET_CATALOGUE_FILES =
      declare(
              "GET",
              "/v1/catalogue/{stack}/files",
              "Get the files of an entry that was added to the catalogue")
          .role(DEPLOYER)
          .parameters(STACK)
          .returns(Catalogue.Directory.class);

  public static final ApiEndpoint<Catalogue.Directory, NoBody> ADD_TO_CATALOGUE =
      declare(
              "PUT",
              "/v1/catalogue/{stack}/files",
              "Add an entry to the catalogue, or replace one that was added")
          .role(ADMIN)
          .parameters(STACK, DRY_RUN)
          .body(Catalogue.Directory.class)
          .idempotent()
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, NoBody> REMOVE_FROM_CATALOGUE =
      declare(
              "DELETE",
              "/v1/catalogue/{stack}/files",
              "Remove an entry that was added; its stack keeps running")
          .role(ADMIN)
          .parameters(STACK, DRY_RUN)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, Catalogue> LIST_CATALOGUE =
      declare("GET", "/v1/catalogue", "List the built-in stacks")
          .role(VIEWER)
          .returns(Catalogue.class);

  public static final ApiEndpoint<NoBody, Catalogue.Form> GET_CATALOGUE_FORM =
      declare("GET", "/v1/catalogue/{stack}", "Get the README and the settings of a built-in stack")
          .role(DEPLOYER)
          .parameters(STACK)
          .returns(Catalogue.Form.class);

  public static final ApiEndpoint<Catalogue.DeployRequest, DeployStackResult>
      DEPLOY_FROM_CATALOGUE =
          declare(
                  "POST",
                  "/v1/catalogue/{stack}",
                  "Deploy a built-in stack; omitted settings keep their values")
              .role(DEPLOYER)
              .parameters(STACK, DRY_RUN)
              .body(Catalogue.DeployRequest.class)
              .returns(DeployStackResult.class);

  public static final ApiEndpoint<NoBody, DeployStackResult> ROLLBACK_STACK =
      declare("POST", "/v1/stacks/{stack}/rollback", "Redeploy the previous revision of a stack")
          .role(DEPLOYER)
          .parameters(STACK, STACK_REVISION, ApiParameters.NO_BACKUP, DRY_RUN)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<ScaleStackRequest, DeployStackResult> SCALE_STACK =
      declare("POST", "/v1/stacks/{stack}/scale", "Set the number of replicas of services")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .body(ScaleStackRequest.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<RestartStackRequest, DeployStackResult> RESTART_STACK =
      declare("POST", "/v1/stacks/{stack}/restart", "Replace containers with a rolling update")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .body(RestartStackRequest.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<UploadPiece, UploadResult> UPLOAD_BIND_SOURCE =
      declare(
              "POST",
              "/v1/stacks/{stack}/uploads",
              "Upload a piece of a local bind mount source to the cluster volume; a dry run of the"
                  + " deployment lists the sources; an existing path is never changed")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .body(UploadPiece.class)
          .idempotent()
          .returns(UploadResult.class);

  public static final ApiEndpoint<NoBody, DeployStackResult> UPDATE_STACK_IMAGES =
      declare(
              "POST",
              "/v1/stacks/{stack}/update",
              "Deploy the newest image that each service's update policy accepts, by default the"
                  + " newest digest of its tag; 409 if that image was rolled back")
          .role(DEPLOYER)
          .parameters(STACK, ApiParameters.NO_BACKUP, DRY_RUN)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<NoBody, DeployStackResult> STOP_STACK =
      declare("POST", "/v1/stacks/{stack}/stop", "Stop a stack and keep its revisions and volumes")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .idempotent()
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<NoBody, DeployStackResult> START_STACK =
      declare("POST", "/v1/stacks/{stack}/start", "Start a stopped stack")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .idempotent()
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<NoBody, DeployStackResult> REMOVE_STACK =
      declare("DELETE", "/v1/stacks/{stack}", "Remove a stack and keep its volumes")
          .role(DEPLOYER)
          .parameters(STACK, DRY_RUN)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<NoBody, CertificateList> LIST_CERTIFICATES =
      declare("GET", "/v1/certificates", "List certificates and the progress of their orders")
          .role(VIEWER)
          .returns(CertificateList.class);

  public static final ApiEndpoint<NoBody, NoBody> RENEW_CERTIFICATE =
      declare(
              "POST",
              "/v1/certificates/{domain}/renew",
              "Order a new certificate now, regardless of the result of the last order")
          .role(ADMIN)
          .parameters(DOMAIN, DRY_RUN)
          .returns(NoBody.class);

  private WorkloadApi() {}
}
