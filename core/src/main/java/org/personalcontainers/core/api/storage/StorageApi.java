package org.personalcontainers.core.api.storage;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.STACK;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiEndpoint.Routing;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.control.OperationList;
import org.personalcontainers.core.api.workload.FileListing;

/** The endpoints for volumes, shares and backups. */
public final class StorageApi {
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

  private StorageApi() {}
}
