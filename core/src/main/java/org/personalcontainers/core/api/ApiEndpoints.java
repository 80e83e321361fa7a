package org.personalcontainers.core.api;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.AFTER_EVENT;
import static org.personalcontainers.core.api.ApiParameters.APPROVAL;
import static org.personalcontainers.core.api.ApiParameters.CREATE_ONLY;
import static org.personalcontainers.core.api.ApiParameters.DOMAIN;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.EVENT_LIMIT;
import static org.personalcontainers.core.api.ApiParameters.EVENT_SEVERITY;
import static org.personalcontainers.core.api.ApiParameters.EVENT_SUBJECT;
import static org.personalcontainers.core.api.ApiParameters.EVENT_TYPE;
import static org.personalcontainers.core.api.ApiParameters.EXEC_SESSION;
import static org.personalcontainers.core.api.ApiParameters.FINDING_CODE;
import static org.personalcontainers.core.api.ApiParameters.FINGERPRINT;
import static org.personalcontainers.core.api.ApiParameters.HASH;
import static org.personalcontainers.core.api.ApiParameters.JOIN_KEY;
import static org.personalcontainers.core.api.ApiParameters.LEADER_ONLY;
import static org.personalcontainers.core.api.ApiParameters.LOG_AFTER;
import static org.personalcontainers.core.api.ApiParameters.LOG_FAILED;
import static org.personalcontainers.core.api.ApiParameters.LOG_SERVICE;
import static org.personalcontainers.core.api.ApiParameters.LOG_SINCE;
import static org.personalcontainers.core.api.ApiParameters.LOG_TAIL;
import static org.personalcontainers.core.api.ApiParameters.NODE;
import static org.personalcontainers.core.api.ApiParameters.REASON;
import static org.personalcontainers.core.api.ApiParameters.REGISTRY;
import static org.personalcontainers.core.api.ApiParameters.REJECT_OLD_REVISION;
import static org.personalcontainers.core.api.ApiParameters.REVISION;
import static org.personalcontainers.core.api.ApiParameters.SECRET;
import static org.personalcontainers.core.api.ApiParameters.STACK;
import static org.personalcontainers.core.api.ApiParameters.STACK_REVISION;
import static org.personalcontainers.core.api.ApiParameters.TOKEN;
import static org.personalcontainers.core.api.ApiParameters.USER;
import static org.personalcontainers.core.api.ApiParameters.WAIT;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.DEPLOYER;
import static org.personalcontainers.core.api.UserRole.GUEST;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.api.ApiEndpoint.Routing;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.doctor.DiagnosticReport;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.spec.MaintenanceSpec;

/**
 * The catalogue of the manager's API. The manager binds a handler to each constant, pcctl calls
 * through them, and docs/reference/openapi.json is generated from them. Reads that can reveal a
 * secret require an admin, or a deployer who owns the stack.
 */
public final class ApiEndpoints {
  public static final ApiEndpoint<NoBody, Object> GET_OPENAPI =
      declare("GET", "/v1/openapi.json", "Get the OpenAPI document of this API")
          .role(VIEWER)
          .routing(Routing.LOCAL)
          .returns(Object.class);
  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Preview>
      PLAN_BOOTSTRAP =
          declare(
                  "POST",
                  "/v1/bootstrap/plan",
                  "Preview a bootstrap; generates cluster.yml if the request has none")
              .role(ADMIN)
              .routing(Routing.SOCKET)
              .body(BootstrapMessages.Request.class)
              .returns(BootstrapMessages.Preview.class);
  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Result> BOOTSTRAP =
      declare(
              "POST",
              "/v1/bootstrap",
              "Create a cluster; 409 if a node is already claimed or in a cluster; after a 503,"
                  + " repeat the request to resume")
          .role(ADMIN)
          .routing(Routing.SOCKET)
          .body(BootstrapMessages.Request.class)
          .returns(BootstrapMessages.Result.class);
  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Preview>
      PLAN_ADOPTION =
          declare(
                  "POST",
                  "/v1/adoption/plan",
                  "Preview the adoption of an existing swarm and its volumes; derives cluster.yml if the request has none")
              .role(ADMIN)
              .routing(Routing.SOCKET)
              .body(BootstrapMessages.Request.class)
              .returns(BootstrapMessages.Preview.class);
  public static final ApiEndpoint<BootstrapMessages.Request, BootstrapMessages.Result> ADOPT =
      declare(
              "POST",
              "/v1/adoption",
              "Create a cluster from an existing swarm and its volumes; after a 503, repeat the request to resume")
          .role(ADMIN)
          .routing(Routing.SOCKET)
          .body(BootstrapMessages.Request.class)
          .returns(BootstrapMessages.Result.class);
  public static final ApiEndpoint<NoBody, ClusterInfo> GET_CLUSTER =
      declare("GET", "/v1/cluster", "Get the cluster's identity and leader")
          .role(VIEWER)
          .returns(ClusterInfo.class);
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
          .parameters(APPROVAL)
          .returns(ApprovalList.Approval.class);
  public static final ApiEndpoint<NoBody, VolumeDeletion> DELETE_VOLUME =
      declare(
              "DELETE",
              "/v1/volumes/{volume}",
              "Start an operation that deletes a volume and its files after an approval; 409 if the volume is in cluster.yml or in use")
          .role(ADMIN)
          .parameters(ApiParameters.VOLUME, DRY_RUN)
          .returns(VolumeDeletion.class);
  public static final ApiEndpoint<VolumeMove.Request, VolumeMove> MOVE_NAMED_VOLUME =
      declare(
              "POST",
              "/v1/named-volumes/move",
              "Start an operation that moves a volume to another node or kind of storage; the source is kept")
          .role(ADMIN)
          .parameters(ApiParameters.VOLUME_OR_PATH, DRY_RUN)
          .body(VolumeMove.Request.class)
          .returns(VolumeMove.class);
  public static final ApiEndpoint<NoBody, OperationList.Item> VERIFY_BLOCK_VOLUMES =
      declare(
              "POST",
              "/v1/block-volumes/verify",
              "Start an operation that compares the copies of one or all block volumes; it fails if they differ")
          .role(ADMIN)
          .parameters(ApiParameters.BLOCK_VOLUME, DRY_RUN)
          .returns(OperationList.Item.class);
  public static final ApiEndpoint<CopyDifference.Resolution, OperationList.Item>
      RESOLVE_BLOCK_VOLUME =
          declare(
                  "POST",
                  "/v1/block-volumes/{name}/resolve",
                  "Start an operation that stops the stack, saves the shards that differ, and replaces them with one node's copy")
              .role(ADMIN)
              .parameters(ApiParameters.BLOCK_VOLUME, DRY_RUN)
              .body(CopyDifference.Resolution.class)
              .returns(OperationList.Item.class);
  public static final ApiEndpoint<NoBody, OperationList.Item> DELETE_NAMED_VOLUME =
      declare(
              "DELETE",
              "/v1/named-volumes",
              "Start an operation that deletes a volume's unused copies after an approval; 409 if stacks use all of them")
          .role(ADMIN)
          .parameters(ApiParameters.VOLUME_OR_PATH, DRY_RUN)
          .returns(OperationList.Item.class);
  public static final ApiEndpoint<NoBody, OperationList.Item> DELETE_STACK_VOLUMES =
      declare(
              "DELETE",
              "/v1/stacks/{stack}/volumes",
              "Start an operation that deletes the named volumes of a removed stack after an approval; a dry run also works before the removal")
          .role(ADMIN)
          .parameters(STACK, DRY_RUN)
          .returns(OperationList.Item.class);
  public static final ApiEndpoint<NoBody, DynamicDnsStatus> GET_DYNAMIC_DNS =
      declare("GET", "/v1/dynamic-dns", "Get the public address and the state of its DNS records")
          .role(VIEWER)
          .routing(Routing.LEADER_IF_CONNECTED)
          .returns(DynamicDnsStatus.class);
  public static final ApiEndpoint<NoBody, MaintenanceStatus> GET_MAINTENANCE =
      declare("GET", "/v1/maintenance", "Get the maintenance window and the pending updates")
          .role(VIEWER)
          .returns(MaintenanceStatus.class);
  public static final ApiEndpoint<MaintenanceStatus.Request, MaintenanceStatus.Started>
      START_MAINTENANCE =
          declare("POST", "/v1/maintenance", "Reboot or upgrade one node at a time")
              .role(ADMIN)
              .parameters(DRY_RUN)
              .body(MaintenanceStatus.Request.class)
              .returns(MaintenanceStatus.Started.class);
  public static final ApiEndpoint<NoBody, MaintenanceStatus.Started> REBALANCE =
      declare("POST", "/v1/rebalance", "Spread tasks and block volumes across the nodes")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(MaintenanceStatus.Started.class);
  public static final ApiEndpoint<ShutdownRequest, MaintenanceStatus.Started> SHUT_DOWN =
      declare(
              "POST",
              "/v1/shutdown",
              "Stop all stacks and power off all nodes; the operation ends after the next start")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .idempotent()
          .body(ShutdownRequest.class)
          .returns(MaintenanceStatus.Started.class);
  public static final ApiEndpoint<NoBody, MaintenanceStatus.Started> START_SELF_TEST =
      declare(
              "POST",
              "/v1/selftest",
              "Measure the disks and the network, and move a temporary block volume across the nodes")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(MaintenanceStatus.Started.class);
  public static final ApiEndpoint<NoBody, DiagnosticReport> GET_SELF_TEST =
      declare("GET", "/v1/selftest", "Get the results of the running or last self-test")
          .role(VIEWER)
          .returns(DiagnosticReport.class);
  public static final ApiEndpoint<MaintenanceSpec, ApplySpecResult> SET_MAINTENANCE =
      declare("PUT", "/v1/spec/maintenance", "Set the maintenance section of cluster.yml")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .body(MaintenanceSpec.class)
          .returns(ApplySpecResult.class);
  public static final ApiEndpoint<NoBody, BackupStatus> GET_BACKUP_STATUS =
      declare("GET", "/v1/backup-status", "Get the last backup and restore test of each stack")
          .role(VIEWER)
          .routing(Routing.LEADER_IF_CONNECTED)
          .parameters(ApiParameters.COVERAGE)
          .returns(BackupStatus.class);
  public static final ApiEndpoint<BackupMessages.Setup, BackupMessages.Credentials> SET_UP_BACKUPS =
      declare(
              "PUT",
              "/v1/backup-repository",
              "Create or open a restic repository, and add a schedule to cluster.yml")
          .role(ADMIN)
          .idempotent()
          .parameters(DRY_RUN)
          .body(BackupMessages.Setup.class)
          .returns(BackupMessages.Credentials.class);
  public static final ApiEndpoint<NoBody, BackupMessages.Credentials> READ_BACKUP_CREDENTIALS =
      declare(
              "POST",
              "/v1/backup-repository/credentials",
              "Read the password and the credentials of the repository; records an event")
          .role(ADMIN)
          .idempotent()
          .returns(BackupMessages.Credentials.class);
  public static final ApiEndpoint<NoBody, BackupMessages.Credentials> CHANGE_BACKUP_PASSWORD =
      declare("POST", "/v1/backup-repository/password", "Give the repository a new password")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(BackupMessages.Credentials.class);

  public static final ApiEndpoint<NoBody, BackupList> LIST_BACKUPS =
      declare("GET", "/v1/backups", "List the complete backups in the repository")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .parameters(ApiParameters.ALL_CLUSTERS)
          .returns(BackupList.class);
  public static final ApiEndpoint<BackupMessages.Selection, OperationList> START_BACKUPS =
      declare(
              "POST",
              "/v1/backups",
              "Start one backup operation for each stack, unless one is waiting already")
          .role(ADMIN)
          .idempotent()
          .parameters(DRY_RUN)
          .body(BackupMessages.Selection.class)
          .returns(OperationList.class);
  public static final ApiEndpoint<BackupMessages.Selection, OperationList> START_RESTORE_TESTS =
      declare(
              "POST",
              "/v1/restore-tests",
              "Start operations that restore the last backups into scratch space")
          .role(ADMIN)
          .idempotent()
          .parameters(DRY_RUN)
          .body(BackupMessages.Selection.class)
          .returns(OperationList.class);
  public static final ApiEndpoint<NoBody, FileListing> LIST_BACKUP_FILES =
      declare("GET", "/v1/backups/{backup}/files", "List a directory in a backup")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .parameters(ApiParameters.BACKUP, ApiParameters.BACKUP_PATH)
          .returns(FileListing.class);
  public static final ApiEndpoint<NoBody, byte[]> DOWNLOAD_BACKUP_FILE =
      declare(
              "GET",
              "/v1/backups/{backup}/content",
              "Download a file or a dump from a backup; records an event")
          .role(ADMIN)
          .parameters(ApiParameters.BACKUP, ApiParameters.BACKUP_PATH)
          .downloads();
  public static final ApiEndpoint<BackupMessages.Restore, BackupMessages.Started> RESTORE_BACKUP =
      declare(
              "POST",
              "/v1/backups/{backup}/restore",
              "Start an operation that restores a stack or a file; replacing data needs an approval")
          .role(ADMIN)
          .parameters(ApiParameters.BACKUP, ApiParameters.NO_BACKUP, DRY_RUN)
          .body(BackupMessages.Restore.class)
          .returns(BackupMessages.Started.class);
  public static final ApiEndpoint<BackupMessages.RestoreCluster, BackupMessages.Started>
      RESTORE_CLUSTER =
          declare(
                  "POST",
                  "/v1/cluster/restore",
                  "Restore the configuration, and start operations that restore all stacks; 409 unless the cluster is new")
              .role(ADMIN)
              .idempotent()
              .parameters(DRY_RUN)
              .body(BackupMessages.RestoreCluster.class)
              .returns(BackupMessages.Started.class);
  public static final ApiEndpoint<NoBody, NoBody> RESUME_CLUSTER =
      declare(
              "POST",
              "/v1/cluster/resume",
              "Let a restored cluster make backups and take the place of its original")
          .role(ADMIN)
          .idempotent()
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, NodeSafety> CHECK_NODE_SAFETY =
      declare("GET", "/v1/nodes/{node}/safety", "Check whether a node can be powered off now")
          .role(VIEWER)
          .parameters(NODE)
          .returns(NodeSafety.class);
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
  public static final ApiEndpoint<NoBody, NetworkList> LIST_NETWORKS =
      declare("GET", "/v1/networks", "List the networks in the spec")
          .role(VIEWER)
          .returns(NetworkList.class);
  public static final ApiEndpoint<NoBody, ShareList> LIST_SHARES =
      declare("GET", "/v1/shares", "List the NAS shares").role(VIEWER).returns(ShareList.class);
  public static final ApiEndpoint<ShareList.Settings, ApplySpecResult> SET_SHARE =
      declare(
              "PUT",
              "/v1/shares/{share}",
              "Add a NAS share to cluster.yml, or replace its settings")
          .role(ADMIN)
          .parameters(ApiParameters.SHARE, DRY_RUN)
          .body(ShareList.Settings.class)
          .returns(ApplySpecResult.class);
  public static final ApiEndpoint<NoBody, ApplySpecResult> REMOVE_SHARE =
      declare("DELETE", "/v1/shares/{share}", "Remove a NAS share from cluster.yml")
          .role(ADMIN)
          .parameters(ApiParameters.SHARE, DRY_RUN)
          .returns(ApplySpecResult.class);
  public static final ApiEndpoint<ReplicationPlan.Request, ReplicationPlan> REPLICATE_VOLUME =
      declare(
              "POST",
              "/v1/volumes/{volume}/replicate",
              "Start an operation that turns a local volume into a replicated one")
          .role(ADMIN)
          .parameters(ApiParameters.VOLUME, DRY_RUN)
          .body(ReplicationPlan.Request.class)
          .returns(ReplicationPlan.class);
  public static final ApiEndpoint<NoBody, VolumeList> LIST_VOLUMES =
      declare("GET", "/v1/volumes", "List the volumes in the spec, with their bricks and mounts")
          .role(VIEWER)
          .parameters(ApiParameters.NAMED_VOLUMES)
          .returns(VolumeList.class);
  public static final ApiEndpoint<NoBody, VolumeStatusList> GET_VOLUME_STATUS =
      declare(
              "GET",
              "/v1/volume-status",
              "Get the health, capacity and heal progress of one volume or of all")
          .role(VIEWER)
          .parameters(ApiParameters.VOLUME, ApiParameters.NAMED_VOLUMES)
          .returns(VolumeStatusList.class);
  public static final ApiEndpoint<NoBody, OperationList.Item> HEAL_VOLUME =
      declare(
              "POST",
              "/v1/volumes/{volume}/heal",
              "Start an operation that heals a volume; 409 unless all bricks are online")
          .role(ADMIN)
          .parameters(ApiParameters.VOLUME, ApiParameters.FULL_HEAL, DRY_RUN)
          .returns(OperationList.Item.class);
  public static final ApiEndpoint<NoBody, SplitBrainList> LIST_SPLIT_BRAIN =
      declare(
              "GET",
              "/v1/volumes/{volume}/split-brain",
              "List the files in split-brain and their versions; 409 unless all bricks are online")
          .role(ADMIN)
          .parameters(ApiParameters.VOLUME)
          .returns(SplitBrainList.class);
  public static final ApiEndpoint<SplitBrainResolution.Request, SplitBrainResolution>
      RESOLVE_SPLIT_BRAIN =
          declare(
                  "POST",
                  "/v1/volumes/{volume}/resolve",
                  "Start an operation that resolves files in split-brain; it needs an approval, and saves the other versions first")
              .role(ADMIN)
              .parameters(ApiParameters.VOLUME, DRY_RUN)
              .body(SplitBrainResolution.Request.class)
              .returns(SplitBrainResolution.class);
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
  public static final ApiEndpoint<SetVipRequest, ApplySpecResult> SET_VIP =
      declare("PUT", "/v1/spec/vip", "Set or remove the floating address in cluster.yml")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .body(SetVipRequest.class)
          .returns(ApplySpecResult.class);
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
  public static final ApiEndpoint<NoBody, RecoveryResult> RECOVER =
      declare(
              "POST",
              "/v1/recovery",
              "Resume a manager whose data is older than the state that the nodes have seen; 409 if"
                  + " there is nothing to recover")
          .role(ADMIN)
          .parameters(DRY_RUN)
          .returns(RecoveryResult.class);
  public static final ApiEndpoint<NoBody, RecoveryDiagnosis> DIAGNOSE_RECOVERY =
      declare(
              "GET",
              "/v1/recovery",
              "Show what a recovery on this manager would do; 409 if it is not needed or not safe")
          .role(ADMIN)
          .routing(Routing.LOCAL)
          .returns(RecoveryDiagnosis.class);
  public static final ApiEndpoint<RecoveryDiagnosis.Confirmation, RecoveryDiagnosis.Rebuilt>
      REBUILD_STORE =
          declare(
                  "POST",
                  "/v1/recovery/store",
                  "Start a new Raft group from this manager's data, without the lost nodes; only on the Unix socket; 409 if the diagnosis has changed")
              .role(ADMIN)
              .routing(Routing.LOCAL)
              .body(RecoveryDiagnosis.Confirmation.class)
              .returns(RecoveryDiagnosis.Rebuilt.class);
  public static final ApiEndpoint<NoBody, NodeList> LIST_NODES =
      declare("GET", "/v1/nodes", "List nodes and pending join requests")
          .role(VIEWER)
          .returns(NodeList.class);
  public static final ApiEndpoint<NoBody, NodeDetails> GET_NODE =
      declare("GET", "/v1/nodes/{node}", "Get the details of a node")
          .role(VIEWER)
          .parameters(NODE)
          .returns(NodeDetails.class);
  public static final ApiEndpoint<NoBody, NodeTasks> LIST_NODE_TASKS =
      declare("GET", "/v1/nodes/{node}/tasks", "List the current tasks of all stacks on a node")
          .role(VIEWER)
          .parameters(NODE)
          .returns(NodeTasks.class);
  public static final ApiEndpoint<NoBody, NoBody> ADMIT_NODE =
      declare(
              "POST",
              "/v1/nodes/{node}/admit",
              "Admit a pending node, regardless of the state of its join key")
          .role(ADMIN)
          .parameters(NODE, FINGERPRINT)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, NoBody> REPLACE_NODE =
      declare(
              "POST",
              "/v1/nodes/{node}/replace",
              "Replace a member with the pending node of the same name; 409 while the member is"
                  + " reachable")
          .role(ADMIN)
          .idempotent()
          .parameters(NODE, FINGERPRINT)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, NodeReplacementResult> REPLACE_NODE_WITH =
      declare(
              "POST",
              "/v1/nodes/{node}/replace-with/{successor}",
              "Start an operation that moves a node's bricks and labels to another member and then removes the node; 409 without a good copy or enough space")
          .role(ADMIN)
          .parameters(NODE, ApiParameters.SUCCESSOR, DRY_RUN)
          .returns(NodeReplacementResult.class);
  public static final ApiEndpoint<NodeLabelChange, ApplySpecResult> LABEL_NODE =
      declare("POST", "/v1/nodes/{node}/label", "Set and remove node labels")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .body(NodeLabelChange.class)
          .idempotent()
          .returns(ApplySpecResult.class);
  public static final ApiEndpoint<NoBody, ApplySpecResult> DRAIN_NODE =
      declare(
              "POST",
              "/v1/nodes/{node}/drain",
              "Drain a node; the plan lists services that cannot run elsewhere; 409 if no other"
                  + " node is known to be active")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .idempotent()
          .returns(ApplySpecResult.class);
  public static final ApiEndpoint<NoBody, ApplySpecResult> ACTIVATE_NODE =
      declare("POST", "/v1/nodes/{node}/activate", "Allow tasks to run on a node again")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .idempotent()
          .returns(ApplySpecResult.class);
  public static final ApiEndpoint<NoBody, ApplySpecResult> REMOVE_NODE =
      declare(
              "DELETE",
              "/v1/nodes/{node}",
              "Remove a node from the cluster; the plan lists data that exists only on this node;"
                  + " 409 if removal is not safe now, 422 if cluster.yml needs the node")
          .role(ADMIN)
          .parameters(NODE, DRY_RUN)
          .returns(ApplySpecResult.class);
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

  public static final ApiEndpoint<NoBody, JoinKeyList> LIST_JOIN_KEYS =
      declare("GET", "/v1/keys", "List join keys, without their secrets")
          .role(ADMIN)
          .returns(JoinKeyList.class);
  public static final ApiEndpoint<JoinKeyList.CreateRequest, JoinKeyList.Created> CREATE_JOIN_KEY =
      declare("POST", "/v1/keys", "Create a join key; the secret is returned only once")
          .role(ADMIN)
          .body(JoinKeyList.CreateRequest.class)
          .returns(JoinKeyList.Created.class);
  public static final ApiEndpoint<NoBody, NoBody> REVOKE_JOIN_KEY =
      declare(
              "DELETE",
              "/v1/keys/{key}",
              "Revoke a join key; nodes that have already joined are not affected")
          .role(ADMIN)
          .parameters(JOIN_KEY)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, UserList> LIST_USERS =
      declare("GET", "/v1/users", "List users").role(ADMIN).returns(UserList.class);
  public static final ApiEndpoint<UserList.AddRequest, Enrollment.Created> ADD_USER =
      declare(
              "POST",
              "/v1/users/{user}",
              "Add a user and create its first enrollment code; 403 for an API token")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(UserList.AddRequest.class)
          .returns(Enrollment.Created.class);
  public static final ApiEndpoint<Enrollment.Request, Enrollment.Created> CREATE_ENROLLMENT =
      declare(
              "POST",
              "/v1/users/{user}/enrollment",
              "Create a one-time enrollment code, valid for one hour; 403 for an API token")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(Enrollment.Request.class)
          .returns(Enrollment.Created.class);
  public static final ApiEndpoint<UserList.RoleChange, UserList.User> SET_USER_ROLE =
      declare("PUT", "/v1/users/{user}/role", "Change the role of a user")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(UserList.RoleChange.class)
          .returns(UserList.User.class);
  public static final ApiEndpoint<UserList.TotpSetup, NoBody> ENABLE_TOTP =
      declare(
              "PUT",
              "/v1/users/{user}/totp",
              "Require one-time codes with the password; only an admin can name another user")
          .role(GUEST)
          .parameters(USER, DRY_RUN)
          .body(UserList.TotpSetup.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, NoBody> DISABLE_TOTP =
      declare(
              "DELETE",
              "/v1/users/{user}/totp",
              "Turn off one-time codes; only an admin can name another user")
          .role(GUEST)
          .parameters(USER, ApiParameters.TOTP_CODE, DRY_RUN)
          .returns(NoBody.class);
  public static final ApiEndpoint<UserList.PasswordChange, NoBody> SET_PASSWORD =
      declare(
              "PUT",
              "/v1/users/{user}/password",
              "Set a password and end the user's other sessions; only an admin can set that of another"
                  + " user")
          .role(GUEST)
          .parameters(USER, DRY_RUN)
          .body(UserList.PasswordChange.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, NoBody> REMOVE_USER =
      declare("DELETE", "/v1/users/{user}", "Remove a user and all of its credentials")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .returns(NoBody.class);
  public static final ApiEndpoint<Enrollment.RedeemRequest, Enrollment.Credentials>
      REDEEM_ENROLLMENT =
          declare(
                  "POST",
                  "/v1/enrollments",
                  "Issue a certificate in exchange for proof of an enrollment code; 403 for any"
                      + " invalid code")
              .unauthenticated()
              .routing(Routing.LOCAL)
              .body(Enrollment.RedeemRequest.class)
              .returns(Enrollment.Credentials.class);
  public static final ApiEndpoint<Enrollment.Completion, NoBody> COMPLETE_ENROLLMENT =
      declare(
              "POST",
              "/v1/enrollments/completion",
              "Store the key of a client that a follower has enrolled; only for managers")
          .role(ADMIN)
          .body(Enrollment.Completion.class)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, TokenList> LIST_TOKENS =
      declare(
              "GET",
              "/v1/tokens",
              "List tokens, without their secrets; only an admin sees those of other users")
          .role(VIEWER)
          .returns(TokenList.class);
  public static final ApiEndpoint<TokenList.CreateRequest, TokenList.Created> CREATE_TOKEN =
      declare("POST", "/v1/tokens", "Create a token; the secret is returned only once")
          .role(VIEWER)
          .parameters(DRY_RUN)
          .body(TokenList.CreateRequest.class)
          .returns(TokenList.Created.class);
  public static final ApiEndpoint<NoBody, NoBody> REMOVE_TOKEN =
      declare(
              "DELETE",
              "/v1/tokens/{token}",
              "Remove a token and the tokens that were created with it")
          .role(VIEWER)
          .parameters(TOKEN, DRY_RUN)
          .returns(NoBody.class);
  public static final ApiEndpoint<TokenList.LoginRequest, TokenList.Created> LOGIN =
      declare(
              "POST",
              "/v1/session",
              "Exchange a password for a token that is valid for 12 hours; 429 after 10 attempts in"
                  + " a minute")
          .unauthenticated()
          .body(TokenList.LoginRequest.class)
          .returns(TokenList.Created.class);
  public static final ApiEndpoint<BrowserLogin, CallerIdentity> BROWSER_LOGIN =
      declare(
              "POST",
              "/v1/browser-session",
              "Exchange a password or the code of a login link for a session cookie; 403 without the header X-Requested-With")
          .unauthenticated()
          .body(BrowserLogin.class)
          .returns(CallerIdentity.class);
  public static final ApiEndpoint<BrowserLogin.LinkRequest, BrowserLogin.Link> CREATE_LOGIN_LINK =
      declare(
              "POST",
              "/v1/login-links",
              "Create a one-time login link, valid for 10 minutes; 403 for an API token, and for a session's own user")
          .role(VIEWER)
          .parameters(DRY_RUN)
          .body(BrowserLogin.LinkRequest.class)
          .returns(BrowserLogin.Link.class);
  public static final ApiEndpoint<NoBody, NoBody> LOGOUT =
      declare(
              "DELETE",
              "/v1/session",
              "Remove the token of this request and clear the session cookie")
          .role(GUEST)
          .returns(NoBody.class);
  public static final ApiEndpoint<NoBody, CallerIdentity> WHOAMI =
      declare("GET", "/v1/whoami", "Get the client's name and role")
          .role(GUEST)
          .routing(Routing.LOCAL)
          .returns(CallerIdentity.class);

  public static final ApiEndpoint<UserList.AppsChange, UserList.User> CHANGE_USER_APPS =
      declare(
              "POST",
              "/v1/users/{user}/apps",
              "Change the apps behind the cluster's login that a user can open")
          .role(ADMIN)
          .parameters(USER, DRY_RUN)
          .body(UserList.AppsChange.class)
          .returns(UserList.User.class);

  public static final ApiEndpoint<NoBody, AppLinks> LIST_OWN_APPS =
      declare(
              "GET",
              "/v1/session/apps",
              "List the apps behind the cluster's login that the client can open")
          .role(GUEST)
          .routing(Routing.LOCAL)
          .returns(AppLinks.class);

  public static final ApiEndpoint<AppLinks.OpenRequest, AppLinks.Redirect> OPEN_APP =
      declare(
              "POST",
              "/v1/session/apps/{stack}",
              "Get a one-time URL that logs this browser in to an app; 403 without a session")
          .role(GUEST)
          .routing(Routing.LOCAL)
          .parameters(STACK)
          .body(AppLinks.OpenRequest.class)
          .returns(AppLinks.Redirect.class);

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

  private ApiEndpoints() {}

  /** Returns all endpoints. */
  public static List<ApiEndpoint<?, ?>> all() {
    return Index.ALL;
  }

  /** Returns the endpoint that serves a request. */
  public static Optional<ApiEndpoint<?, ?>> find(String method, String path) {
    return all().stream()
        .filter(endpoint -> endpoint.method().equals(method) && endpoint.match(path).isPresent())
        .findFirst();
  }

  /** Collects the constants on first use, so that none can be forgotten. */
  private static final class Index {
    static final List<ApiEndpoint<?, ?>> ALL =
        Arrays.stream(ApiEndpoints.class.getFields()).<ApiEndpoint<?, ?>>map(Index::read).toList();

    private static ApiEndpoint<?, ?> read(Field constant) {
      try {
        return (ApiEndpoint<?, ?>) constant.get(null);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + constant, e);
      }
    }
  }
}
