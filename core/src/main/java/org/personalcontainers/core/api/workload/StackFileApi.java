package org.personalcontainers.core.api.workload;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.STACK;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.DEPLOYER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoint.Routing;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;

/** The endpoints that copy files to and from the mounts of stacks, including those of an import. */
public final class StackFileApi {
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

  private StackFileApi() {}
}
