package org.personalcontainers.core.api.workload;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.CREATE_ONLY;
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
import static org.personalcontainers.core.api.ApiParameters.REGISTRY;
import static org.personalcontainers.core.api.ApiParameters.SECRET;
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

/** The endpoints for stacks, apps, images, secrets and Git sources. */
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

  public static final ApiEndpoint<FileTransfers.Space, FileTransfers.Readiness> PREPARE_MOUNT =
      declare(
              "POST",
              "/v1/stacks/{stack}/files/prepare",
              "Attach and enlarge the block volume of a path, if that is needed; while the stack is stopped, repeat it every 10 s")
          .role(DEPLOYER)
          .idempotent()
          .parameters(STACK, ApiParameters.FILE_PATH, DRY_RUN)
          .body(FileTransfers.Space.class)
          .returns(FileTransfers.Readiness.class);

  public static final ApiEndpoint<NoBody, FileListing> LIST_STACK_FILES =
      declare(
              "GET",
              "/v1/stacks/{stack}/files",
              "List a directory in a mount; without a path, list the mounts")
          .role(DEPLOYER)
          .routing(Routing.LOCAL)
          .parameters(STACK, ApiParameters.FILE_PATH)
          .returns(FileListing.class);

  public static final ApiEndpoint<NoBody, byte[]> DOWNLOAD_STACK_FILE =
      declare("GET", "/v1/stacks/{stack}/files/content", "Download from a mount; records an event")
          .role(DEPLOYER)
          .parameters(STACK, ApiParameters.FILE_PATH, ApiParameters.ARCHIVE)
          .downloads();

  public static final ApiEndpoint<NoBody, NoBody> DELETE_STACK_FILE =
      declare("DELETE", "/v1/stacks/{stack}/files", "Delete a file or a directory in a mount")
          .role(DEPLOYER)
          .routing(Routing.LOCAL)
          .parameters(STACK, ApiParameters.FILE_PATH)
          .returns(NoBody.class);

  public static final ApiEndpoint<FileTransfers.UploadRequest, FileTransfers.Upload>
      BEGIN_FILE_UPLOAD =
          declare("POST", "/v1/stacks/{stack}/files/uploads", "Begin an upload to a mount")
              .role(DEPLOYER)
              .routing(Routing.LOCAL)
              .parameters(STACK, ApiParameters.FILE_PATH)
              .body(FileTransfers.UploadRequest.class)
              .returns(FileTransfers.Upload.class);

  public static final ApiEndpoint<byte[], FileTransfers.UploadStatus> WRITE_FILE_UPLOAD =
      declare(
              "PUT",
              "/v1/stacks/{stack}/files/uploads/{node}/{upload}",
              "Send the next chunk of an upload; at most 512 KiB")
          .role(DEPLOYER)
          .routing(Routing.LOCAL)
          .idempotent()
          .parameters(STACK, ApiParameters.NODE, ApiParameters.UPLOAD, ApiParameters.OFFSET)
          .body(byte[].class)
          .returns(FileTransfers.UploadStatus.class);

  public static final ApiEndpoint<NoBody, FileTransfers.UploadStatus> FINISH_FILE_UPLOAD =
      declare(
              "POST",
              "/v1/stacks/{stack}/files/uploads/{node}/{upload}",
              "Move the files of an upload to its path; repeat it until it is done")
          .role(DEPLOYER)
          .routing(Routing.LOCAL)
          .idempotent()
          .parameters(
              STACK,
              ApiParameters.NODE,
              ApiParameters.UPLOAD,
              ApiParameters.OFFSET,
              ApiParameters.FILE_PATH)
          .returns(FileTransfers.UploadStatus.class);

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
              "Send input or the terminal size to an exec session; use the manager and credentials"
                  + " of its stream; repeat a message that was not accepted; the session ends after"
                  + " two minutes without a message")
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

  public static final ApiEndpoint<NoBody, ImportMessages.Status> GET_IMPORT =
      declare("GET", "/v1/stacks/{stack}/import", "Show the state of an import from a Compose host")
          .role(ADMIN)
          .parameters(STACK)
          .returns(ImportMessages.Status.class);

  public static final ApiEndpoint<DeployStackRequest, DeployStackResult> BEGIN_IMPORT =
      declare(
              "POST",
              "/v1/stacks/{stack}/import",
              "Create a stack that cannot start until its import is finished; 409 if the stack or its data exists")
          .role(ADMIN)
          .parameters(STACK, ApiParameters.IMPORT_SOURCE, ApiParameters.IMPORT_ATTEMPT, DRY_RUN)
          .body(DeployStackRequest.class)
          .returns(DeployStackResult.class);

  public static final ApiEndpoint<NoBody, NoBody> RESUME_IMPORT =
      declare(
              "POST",
              "/v1/stacks/{stack}/import/resume",
              "Take over a pending import, so that no earlier attempt can finish it")
          .role(ADMIN)
          .idempotent()
          .parameters(STACK, ApiParameters.IMPORT_SOURCE, ApiParameters.IMPORT_ATTEMPT)
          .returns(NoBody.class);

  public static final ApiEndpoint<ImportMessages.Copy, FileTransfers.Upload> BEGIN_IMPORT_UPLOAD =
      declare(
              "POST",
              "/v1/stacks/{stack}/import/uploads",
              "Begin an upload that replaces the content of a mount, with rsync or from a dump")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .parameters(
              STACK,
              ApiParameters.FILE_PATH,
              ApiParameters.IMPORT_SOURCE,
              ApiParameters.IMPORT_ATTEMPT)
          .body(ImportMessages.Copy.class)
          .returns(FileTransfers.Upload.class);

  public static final ApiEndpoint<NoBody, ImportMessages.Output> READ_IMPORT_UPLOAD =
      declare(
              "POST",
              "/v1/stacks/{stack}/import/uploads/{node}/{upload}",
              "Take the next output of rsync; waits up to five seconds for it")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .parameters(STACK, ApiParameters.NODE, ApiParameters.UPLOAD)
          .returns(ImportMessages.Output.class);

  public static final ApiEndpoint<NoBody, NoBody> FINISH_IMPORT =
      declare(
              "POST",
              "/v1/stacks/{stack}/import/finish",
              "Allow the stack to start; its source must never run again")
          .role(ADMIN)
          .parameters(STACK, ApiParameters.IMPORT_SOURCE, ApiParameters.IMPORT_ATTEMPT)
          .returns(NoBody.class);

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

  public static final ApiEndpoint<NoBody, SecretList> LIST_SECRETS =
      declare(
              "GET",
              "/v1/secrets",
              "List secrets, without their values, and the stacks that use them")
          .role(VIEWER)
          .returns(SecretList.class);

  public static final ApiEndpoint<SetSecretRequest, SetSecretResult> SET_SECRET =
      declare(
              "POST",
              "/v1/secrets/{secret}",
              "Create or update a secret and redeploy the stacks that use it")
          .role(DEPLOYER)
          .parameters(SECRET, CREATE_ONLY, DRY_RUN)
          .body(SetSecretRequest.class)
          .returns(SetSecretResult.class);

  public static final ApiEndpoint<SetSecretRequest, SetSecretResult> ROTATE_SECRET =
      declare(
              "POST",
              "/v1/secrets/{secret}/rotation",
              "Update an existing secret and redeploy the stacks that use it")
          .role(DEPLOYER)
          .parameters(SECRET, DRY_RUN)
          .body(SetSecretRequest.class)
          .returns(SetSecretResult.class);

  public static final ApiEndpoint<NoBody, NoBody> REMOVE_SECRET =
      declare("DELETE", "/v1/secrets/{secret}", "Remove a secret that no stack uses")
          .role(DEPLOYER)
          .parameters(SECRET, DRY_RUN)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, RegistryList> LIST_REGISTRIES =
      declare("GET", "/v1/registries", "List registry logins, without their passwords")
          .role(DEPLOYER)
          .returns(RegistryList.class);

  public static final ApiEndpoint<RegistryList.LoginRequest, RegistryList.Registry> REGISTRY_LOGIN =
      declare(
              "PUT",
              "/v1/registries/{registry}",
              "Verify and store the credentials for a registry; 422 if the verification fails")
          .role(ADMIN)
          .parameters(REGISTRY, DRY_RUN)
          .body(RegistryList.LoginRequest.class)
          .idempotent()
          .returns(RegistryList.Registry.class);

  public static final ApiEndpoint<NoBody, NoBody> REGISTRY_LOGOUT =
      declare("DELETE", "/v1/registries/{registry}", "Remove the credentials for a registry")
          .role(ADMIN)
          .parameters(REGISTRY, DRY_RUN)
          .returns(NoBody.class);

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

  private WorkloadApi() {}
}
