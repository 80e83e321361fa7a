package org.personalcontainers.transport.agent;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.EXEC_SESSION;
import static org.personalcontainers.core.api.ApiParameters.HASH;
import static org.personalcontainers.core.api.ApiParameters.LOG_AFTER;
import static org.personalcontainers.core.api.ApiParameters.LOG_FAILED;
import static org.personalcontainers.core.api.ApiParameters.LOG_SINCE;
import static org.personalcontainers.core.api.ApiParameters.LOG_TAIL;
import static org.personalcontainers.core.api.ApiParameters.NODE;
import static org.personalcontainers.core.api.ApiParameters.REVISION;
import static org.personalcontainers.core.api.ApiParameters.STACK;
import static org.personalcontainers.core.api.ApiParameters.WAIT;

import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameter;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.cluster.BootstrapMessages.Candidates;
import org.personalcontainers.core.api.cluster.NodeTasks;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.api.workload.AgentExecRequest;
import org.personalcontainers.core.api.workload.AgentUploadRequest;
import org.personalcontainers.core.api.workload.ExecEvent;
import org.personalcontainers.core.api.workload.ExecInput;
import org.personalcontainers.core.api.workload.FileListing;
import org.personalcontainers.core.api.workload.FileTransfers;
import org.personalcontainers.core.api.workload.ImageList;
import org.personalcontainers.core.api.workload.ImportMessages;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.api.workload.StackLogs;
import org.personalcontainers.core.api.workload.StackTasks;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.compose.ExternalResource;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.DiagnosticRequest;
import org.personalcontainers.core.doctor.LinkSpeed;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.health.ManagerHealth;
import org.personalcontainers.core.health.NodeHealth;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.image.StandbyImages;
import org.personalcontainers.core.json.ObserveResponse;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.json.ProbeResponse;
import org.personalcontainers.core.json.StepEnvelope;
import org.personalcontainers.core.json.SwarmJoinTokenMessage;
import org.personalcontainers.core.login.LoginCode;
import org.personalcontainers.core.login.LoginSessions;
import org.personalcontainers.core.spec.FloatingAddress;
import org.personalcontainers.core.status.AnonymousVolumes;
import org.personalcontainers.core.status.BrickFileReport;
import org.personalcontainers.core.status.DirectoryContents;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.core.status.DirtyShards;
import org.personalcontainers.core.status.DockerVolumes;
import org.personalcontainers.core.status.ShardChecksums;
import org.personalcontainers.core.status.SwarmId;
import org.personalcontainers.core.status.SwarmRole;
import org.personalcontainers.core.status.TaskDistribution;
import org.personalcontainers.core.status.UsageCounters;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.core.step.StepResult;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.join.AddressedAdmission;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.PreBootstrapState;

/**
 * The agent's API. A server binds an endpoint with {@link AgentRoute}, and a client calls it with
 * {@link BoundedHttpClient#send}. The agent's router assigns the permissions; the roles of users do
 * not apply. A body of type byte[] has a format that only its two ends know.
 */
public final class AgentEndpoints {
  public static final ApiParameter<Long> EPOCH =
      new ApiParameter<>("epoch", Long.class, "Epoch of the leader's fence");
  public static final ApiParameter<Long> TERM =
      new ApiParameter<>("term", Long.class, "Raft term of the leader's fence");
  public static final ApiParameter<String> SIGNATURE =
      new ApiParameter<>("signature", String.class, "Signature of the fence");
  public static final ApiParameter<String> REVOKED =
      new ApiParameter<>("revoked", String.class, "The leader's list of revoked keys");
  public static final ApiParameter<Long> WITHIN =
      new ApiParameter<>("within", Long.class, "Maximum age of the observation, in milliseconds");
  public static final ApiParameter<Boolean> SKIP_HEAL_COUNTS =
      new ApiParameter<>("skipHealCounts", Boolean.class, "Do not count the files pending heal");
  public static final ApiParameter<Long> LATEST_AFTER =
      new ApiParameter<>("latestAfter", Long.class, "Seconds until an old observation is returned");
  public static final ApiParameter<SwarmId> SWARM =
      new ApiParameter<>("swarm", SwarmId.class, "The swarm that the node must manage");
  public static final ApiParameter<SwarmRole> ROLE =
      new ApiParameter<>("role", SwarmRole.class, "Role of the joining node");
  public static final ApiParameter<String> SERVICES =
      new ApiParameter<>("services", String.class, "Service names, separated by commas");
  public static final ApiParameter<String> NETWORKS =
      new ApiParameter<>("networks", String.class, "Network names, separated by commas");
  public static final ApiParameter<Boolean> SIZES =
      new ApiParameter<>("sizes", Boolean.class, "Measure the volumes, which is slow");
  public static final ApiParameter<ExternalResource.Kind> KIND =
      new ApiParameter<>("kind", ExternalResource.Kind.class, "Kind of resource");
  public static final ApiParameter<HostPath> DIRECTORY =
      new ApiParameter<>("path", HostPath.class, "Directory on the node");
  public static final ApiParameter<String> HTTP_HOST =
      new ApiParameter<>("host", String.class, "Host header of the probe");
  public static final ApiParameter<String> HTTP_PATH =
      new ApiParameter<>("path", String.class, "Path of the probe");
  public static final ApiParameter<IpAddress> ADDRESS =
      new ApiParameter<>("address", IpAddress.class, "Address of the node to probe");

  // Reconciliation. AgentMessageCodec encodes observations and steps, because it tolerates other
  // versions.
  public static final ApiEndpoint<NoBody, AgentInfo> GET_NODE =
      declare("GET", "/v1/node", "Identify the agent").returns(AgentInfo.class);
  public static final ApiEndpoint<NoBody, ObserveResponse> OBSERVE =
      declare("GET", "/v1/observation", "Observe the node; 204 if a long poll saw no change")
          .parameters(
              EPOCH,
              TERM,
              REVISION,
              SIGNATURE,
              REVOKED,
              WITHIN,
              SKIP_HEAL_COUNTS,
              LATEST_AFTER,
              HASH,
              WAIT)
          .returns(ObserveResponse.class);
  public static final ApiEndpoint<StepEnvelope, StepResult> RUN_STEP =
      declare("POST", "/v1/steps", "Run a step").body(StepEnvelope.class).returns(StepResult.class);
  public static final ApiEndpoint<NoBody, SwarmJoinTokenMessage> GET_JOIN_TOKEN =
      declare("GET", "/v1/join-token", "Get a join token of the swarm")
          .parameters(SWARM, ROLE)
          .returns(SwarmJoinTokenMessage.class);

  // Monitoring
  public static final ApiEndpoint<NoBody, NodeHealth> GET_HEALTH =
      declare("GET", "/v1/health", "Get the measurements for health checks")
          .returns(NodeHealth.class);
  public static final ApiEndpoint<NoBody, UsageCounters> GET_USAGE =
      declare("GET", "/v1/usage", "Get the resource counters").returns(UsageCounters.class);
  public static final ApiEndpoint<DiagnosticRequest, DiagnosticReport> RUN_DIAGNOSTICS =
      declare("POST", "/v1/diagnostics", "Run the checks on this node; the body is optional")
          .body(DiagnosticRequest.class)
          .returnsLarge(DiagnosticReport.class);
  public static final ApiEndpoint<NoBody, LinkSpeed.Sender> OPEN_LINK_TEST =
      declare(
              "POST",
              "/v1/link-test/open",
              "Send test data to the next connection to this address of the node")
          .parameters(ADDRESS)
          .returns(LinkSpeed.Sender.class);
  public static final ApiEndpoint<LinkSpeed.Sender, LinkSpeed> RUN_LINK_TEST =
      declare("POST", "/v1/link-test", "Receive test data from another node")
          .body(LinkSpeed.Sender.class)
          .returns(LinkSpeed.class);
  public static final ApiEndpoint<NoBody, SupportFiles> GET_SUPPORT_FILES =
      declare("GET", "/v1/support-files", "Get the logs and diagnostics of this node")
          .returnsLarge(SupportFiles.class);
  public static final ApiEndpoint<NoBody, byte[]> GET_METRICS =
      declare("GET", "/metrics", "Get the agent's metrics").returns(byte[].class);
  public static final ApiEndpoint<NoBody, byte[]> GET_DOCKER_METRICS =
      declare("GET", "/metrics/docker", "Get Docker's metrics").returns(byte[].class);

  // The whole swarm, on a swarm manager
  public static final ApiEndpoint<NoBody, StackLogs> GET_LOGS =
      declare("GET", "/v1/logs", "Get the logs of services")
          .parameters(STACK, SERVICES, LOG_TAIL, LOG_SINCE, LOG_AFTER, LOG_FAILED, WAIT)
          .returnsLarge(StackLogs.class);
  public static final ApiEndpoint<NoBody, StackTasks> LIST_STACK_TASKS =
      declare("GET", "/v1/tasks", "List the tasks of a stack")
          .parameters(STACK)
          .returnsLarge(StackTasks.class);
  public static final ApiEndpoint<NoBody, TaskDistribution> GET_TASK_DISTRIBUTION =
      declare("GET", "/v1/task-distribution", "List the nodes of each replicated service")
          .returnsLarge(TaskDistribution.class);
  public static final ApiEndpoint<NoBody, PendingUpdates> GET_UPDATES =
      declare("GET", "/v1/updates", "Get the pending package updates")
          .returns(PendingUpdates.class);
  public static final ApiEndpoint<NoBody, NodeTasks> LIST_NODE_TASKS =
      declare("GET", "/v1/node-tasks", "List the tasks of a node")
          .parameters(NODE)
          .returnsLarge(NodeTasks.class);
  public static final ApiEndpoint<NoBody, ExternalResource.Names> LIST_RESOURCES =
      declare("GET", "/v1/resources", "List the networks, configs or secrets")
          .parameters(KIND)
          .returnsLarge(ExternalResource.Names.class);
  public static final ApiEndpoint<NoBody, byte[]> GET_ROUTES =
      declare("GET", "/v1/routes", "Get the routing snapshot for a worker").returns(byte[].class);
  public static final ApiEndpoint<NoBody, byte[]> GET_SCRAPE_TARGETS =
      declare("GET", "/v1/scrape-targets", "Get the targets of Prometheus")
          .parameters(NETWORKS)
          .returns(byte[].class);

  // Containers and images
  public static final ApiEndpoint<AgentExecRequest, ExecEvent> EXEC =
      declare("POST", "/v1/exec", "Run a command in a container")
          .body(AgentExecRequest.class)
          .streams(ExecEvent.class);
  public static final ApiEndpoint<ExecInput, ExecInput.Result> SEND_EXEC_INPUT =
      declare("POST", "/v1/exec/input", "Send a message to an exec session")
          .parameters(EXEC_SESSION)
          .body(ExecInput.class)
          .returns(ExecInput.Result.class);
  public static final ApiEndpoint<RegistryRequest, RegistryResponse> QUERY_REGISTRY =
      declare("POST", "/v1/registry", "Run a request about images or registries")
          .body(RegistryRequest.class)
          .returns(RegistryResponse.class);
  public static final ApiEndpoint<PushedImage.Write, PushedImage.Missing> WRITE_IMAGE =
      declare("POST", "/v1/images", "Store a pushed image or a chunk")
          .body(PushedImage.Write.class)
          .returns(PushedImage.Missing.class);
  public static final ApiEndpoint<PushedImage.Load, ImageList.NodeImages> LOAD_IMAGES =
      declare("POST", "/v1/images/load", "Load the pushed images in the background, and list them")
          .body(PushedImage.Load.class)
          .returnsLarge(ImageList.NodeImages.class);
  public static final ApiEndpoint<StandbyImages, NoBody> PULL_IMAGES =
      declare(
              "POST",
              "/v1/images/pull",
              "Pull images in the background; the node's status reports them")
          .body(StandbyImages.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<JobList.AgentRequest, JobList.Run> ADVANCE_JOB =
      declare("POST", "/v1/job-runs", "Start a pending run of a scheduled job, and get its state")
          .body(JobList.AgentRequest.class)
          .returns(JobList.Run.class);
  public static final ApiEndpoint<NoBody, ProbeResponse> PROBE_INTERNAL_INGRESS =
      declare("GET", "/v1/internal-ingress/probe", "Send a request to the internal entry point")
          .parameters(HTTP_HOST, HTTP_PATH)
          .returns(ProbeResponse.class);
  public static final ApiEndpoint<NoBody, ProbeResponse.Ports> PROBE_INGRESS =
      declare("GET", "/v1/ingress/probe", "Probe ports 80 and 443 of another node")
          .parameters(ADDRESS)
          .returns(ProbeResponse.Ports.class);
  public static final ApiEndpoint<FloatingAddress, ProbeResponse.Address> CHECK_VIP =
      declare(
              "POST",
              "/v1/ingress/vip/check",
              "Check that an address is free and in the node's LAN")
          .body(FloatingAddress.class)
          .returns(ProbeResponse.Address.class);

  // Storage
  public static final ApiEndpoint<NoBody, DockerVolumes> LIST_DOCKER_VOLUMES =
      declare("GET", "/v1/docker-volumes", "List the named volumes")
          .parameters(SIZES)
          .returnsLarge(DockerVolumes.class);
  public static final ApiEndpoint<NoBody, AnonymousVolumes> LIST_ANONYMOUS_VOLUMES =
      declare("GET", "/v1/anonymous-volumes", "List the anonymous volumes that have data")
          .returns(AnonymousVolumes.class);
  public static final ApiEndpoint<AnonymousVolumes.Rename, NoBody> RENAME_ANONYMOUS_VOLUME =
      declare("POST", "/v1/anonymous-volumes/rename", "Give their data to a named volume")
          .body(AnonymousVolumes.Rename.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, DirectorySpace> GET_DIRECTORY_SPACE =
      declare("GET", "/v1/directory-space", "Measure a directory and its disk")
          .parameters(DIRECTORY)
          .returns(DirectorySpace.class);
  public static final ApiEndpoint<NoBody, DirectoryContents> GET_DIRECTORY_CONTENTS =
      declare("GET", "/v1/directory-contents", "Summarize the directory of a local volume")
          .parameters(DIRECTORY)
          .returns(DirectoryContents.class);
  public static final ApiEndpoint<BrickFileReport.Query, BrickFileReport> READ_BRICK_FILES =
      declare("POST", "/v1/brick-files", "Get the copies of files in a brick")
          .body(BrickFileReport.Query.class)
          .returnsLarge(BrickFileReport.class);
  public static final ApiEndpoint<DirtyShards.Query, DirtyShards> LIST_DIRTY_SHARDS =
      declare(
              "POST",
              "/v1/shards/dirty",
              "List the shards of an image that have an unfinished write in a brick")
          .body(DirtyShards.Query.class)
          .returnsLarge(DirtyShards.class);
  public static final ApiEndpoint<ShardChecksums.Query, ShardChecksums> READ_SHARD_CHECKSUMS =
      declare("POST", "/v1/shards/checksums", "Get the checksums of a brick's copy of a shard")
          .body(ShardChecksums.Query.class)
          .returnsLarge(ShardChecksums.class);
  public static final ApiEndpoint<AgentUploadRequest, UploadResult> UPLOAD =
      declare("POST", "/v1/uploads", "Write a piece of an upload, or check whether it exists")
          .body(AgentUploadRequest.class)
          .returns(UploadResult.class);

  // Backups

  public static final ApiEndpoint<RepositoryQuery, RepositoryQuery.Found> CHECK_REPOSITORY =
      declare("POST", "/v1/repository/check", "Open the backup repository")
          .body(RepositoryQuery.class)
          .returns(RepositoryQuery.Found.class);
  public static final ApiEndpoint<RepositoryQuery, NoBody> CREATE_REPOSITORY =
      declare("POST", "/v1/repository", "Create the backup repository")
          .body(RepositoryQuery.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<RepositoryQuery, RepositoryListing> LIST_BACKUPS =
      declare("POST", "/v1/repository/backups", "List the complete backups")
          .body(RepositoryQuery.class)
          .returnsLarge(RepositoryListing.class);

  public static final ApiEndpoint<RepositoryQuery.PasswordChange, NoBody>
      CHANGE_REPOSITORY_PASSWORD =
          declare("POST", "/v1/repository/passwords", "Add or remove a password of the repository")
              .body(RepositoryQuery.PasswordChange.class)
              .returns(NoBody.class);
  public static final ApiEndpoint<RepositoryQuery, FileListing> LIST_SNAPSHOT_FILES =
      declare("POST", "/v1/repository/files", "List a directory in a snapshot, with names as paths")
          .body(RepositoryQuery.class)
          .returnsLarge(FileListing.class);
  public static final ApiEndpoint<RepositoryQuery, byte[]> READ_SNAPSHOT_FILE =
      declare("POST", "/v1/repository/content", "Read a file in a snapshot")
          .body(RepositoryQuery.class)
          .downloads();

  // The files in the mounts of stacks.
  public static final ApiEndpoint<MountedPath, FileListing> LIST_FILES =
      declare("POST", "/v1/files/list", "List a directory in a mount")
          .body(MountedPath.class)
          .returns(FileListing.class);
  public static final ApiEndpoint<MountedPath, byte[]> READ_FILE =
      declare("POST", "/v1/files/content", "Read a file, or an archive of a path")
          .parameters(ApiParameters.ARCHIVE)
          .body(MountedPath.class)
          .downloads();
  public static final ApiEndpoint<MountedPath, NoBody> DELETE_FILE =
      declare("POST", "/v1/files/delete", "Delete a path in a mount")
          .body(MountedPath.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<MountedPath.Upload, NoBody> BEGIN_FILE_UPLOAD =
      declare("POST", "/v1/files/begin", "Begin an upload to a mount")
          .parameters(ApiParameters.UPLOAD)
          .body(MountedPath.Upload.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<MountedPath.Import, NoBody> BEGIN_IMPORT_UPLOAD =
      declare("POST", "/v1/files/import", "Begin an upload that replaces the content of a mount")
          .parameters(ApiParameters.UPLOAD)
          .body(MountedPath.Import.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, ImportMessages.Output> READ_IMPORT_UPLOAD =
      declare("POST", "/v1/files/output", "Take the output of an upload's program")
          .parameters(STACK, ApiParameters.UPLOAD)
          .returns(ImportMessages.Output.class);
  public static final ApiEndpoint<byte[], FileTransfers.UploadStatus> WRITE_FILE_UPLOAD =
      declare("POST", "/v1/files/write", "Add a chunk to an upload")
          .parameters(STACK, ApiParameters.UPLOAD, ApiParameters.OFFSET)
          .body(byte[].class)
          .returns(FileTransfers.UploadStatus.class);
  public static final ApiEndpoint<MountedPath, FileTransfers.UploadStatus> FINISH_FILE_UPLOAD =
      declare("POST", "/v1/files/finish", "Move the files of an upload into place")
          .parameters(ApiParameters.UPLOAD, ApiParameters.OFFSET)
          .body(MountedPath.class)
          .returns(FileTransfers.UploadStatus.class);

  // Joining. JOIN_HELLO and JOIN_POLL are the only endpoints for unauthenticated clients.
  public static final ApiEndpoint<JoinHello, JoinChallenge> JOIN_HELLO =
      declare("POST", "/v1/join", "Start a join request")
          .body(JoinHello.class)
          .returns(JoinChallenge.class);
  public static final ApiEndpoint<JoinPoll, JoinDecision> JOIN_POLL =
      declare("POST", "/v1/join/proof", "Prove the join key and wait for a decision")
          .body(JoinPoll.class)
          .returns(JoinDecision.class);
  public static final ApiEndpoint<NoBody, Candidates> LIST_JOIN_REQUESTS =
      declare("GET", "/v1/join-requests", "List the nodes that request to join")
          .returns(Candidates.class);
  public static final ApiEndpoint<NoBody, PreBootstrapState> GET_BOOTSTRAP_CANDIDATES =
      declare("GET", "/v1/bootstrap-candidates", "Get the join key and the pending nodes")
          .returnsLarge(PreBootstrapState.class);
  public static final ApiEndpoint<BootstrapReservationRequest, BootstrapReservationResult> CLAIM =
      declare("POST", "/v1/claims", "Reserve pending nodes for a bootstrap")
          .body(BootstrapReservationRequest.class)
          .returns(BootstrapReservationResult.class);
  public static final ApiEndpoint<AddressedAdmission, AdmissionDelivery> ADMIT =
      declare("POST", "/v1/admissions", "Admit a claimed node")
          .body(AddressedAdmission.class)
          .returns(AdmissionDelivery.class);

  // The manager of the node
  public static final ApiEndpoint<NoBody, NoBody> START_MANAGER =
      declare("POST", "/v1/manager", "Start the manager").returns(NoBody.class);
  public static final ApiEndpoint<NoBody, NoBody> STOP_MANAGER =
      declare("DELETE", "/v1/membership", "Stop and disable the manager")
          .parameters(EPOCH, TERM, REVISION)
          .returns(NoBody.class);
  public static final ApiEndpoint<byte[], byte[]> FORWARD_MEMBER_COMMAND =
      memberCommand(byte[].class, byte[].class);

  // The manager serves these on its socket, for the agent of its node.
  public static final ApiEndpoint<NoBody, ManagerHealth> GET_MANAGER_HEALTH =
      declare("GET", "/v1/manager-health", "Get the manager's health").returns(ManagerHealth.class);
  public static final ApiEndpoint<NoBody, BackupManifest.Export> EXPORT_DOCUMENTS =
      declare(
              "GET",
              "/v1/backup-export",
              "Get the documents of the cluster, or of a stack's revision")
          .parameters(STACK, ApiParameters.STACK_REVISION)
          .returnsLarge(BackupManifest.Export.class);
  public static final ApiEndpoint<ForwardedJoin.Hello, JoinChallenge> FORWARD_JOIN_HELLO =
      declare("POST", "/v1/join-requests/hello", "Prove the join key to a joining node")
          .body(ForwardedJoin.Hello.class)
          .returns(JoinChallenge.class);
  public static final ApiEndpoint<ForwardedJoin, JoinDecision> FORWARD_JOIN_POLL =
      declare("POST", "/v1/join-requests/poll", "Decide on a join request")
          .body(ForwardedJoin.class)
          .returns(JoinDecision.class);

  // Served by managers to the agents of ingress nodes

  public static final ApiEndpoint<NoBody, LoginSessions> GET_LOGIN_SESSIONS =
      declare("GET", "/v1/login-sessions", "Get the sessions that can open apps")
          .returns(LoginSessions.class);

  public static final ApiEndpoint<LoginCode, NoBody> REDEEM_LOGIN_CODE =
      declare("POST", "/v1/login-codes", "Use up a code; 403 if it is used or expired")
          .body(LoginCode.class)
          .returns(NoBody.class);

  private AgentEndpoints() {}

  /** The agent forwards this request to the manager's socket. Only managers know its types. */
  public static <Q, R> ApiEndpoint<Q, R> memberCommand(Class<Q> command, Class<R> status) {
    return declare("POST", "/v1/membership", "Run a command of the leader in the manager")
        .parameters(EPOCH, TERM, REVISION)
        .body(command)
        .returns(status);
  }

  /** Returns a call that carries the leader's fence. */
  public static <Q, R> ApiCall<Q, R> fenced(ApiEndpoint<Q, R> endpoint, Fence fence) {
    return endpoint
        .with(EPOCH, fence.epoch())
        .with(TERM, fence.term())
        .with(REVISION, fence.revision());
  }
}
