package org.personalcontainers.core.api;

import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.compose.SwarmServiceName;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.operation.BackupId;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.spec.JoinKeyId;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.ShareName;
import org.personalcontainers.core.value.SourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;

/** The path and query parameters of the endpoints. */
public final class ApiParameters {
  public static final ApiParameter<NodeName> NODE =
      new ApiParameter<>("node", NodeName.class, "Node name", "to list nodes, run: pcctl node ls");
  public static final ApiParameter<VolumeName> VOLUME =
      new ApiParameter<>(
          "volume", VolumeName.class, "Volume name", "to list volumes, run: pcctl volume ls");
  public static final ApiParameter<String> VOLUME_OR_PATH =
      new ApiParameter<>(
          "name",
          String.class,
          "Name of a named volume, or path of a directory on the shared volume; required");
  public static final ApiParameter<BlockVolumeName> BLOCK_VOLUME =
      new ApiParameter<>(
          "name",
          BlockVolumeName.class,
          "Name of a block volume",
          "to list volumes, run: pcctl volume ls");
  public static final ApiParameter<NodeName> SUCCESSOR =
      new ApiParameter<>(
          "successor",
          NodeName.class,
          "The node that takes over",
          "to list nodes, run: pcctl node ls");
  public static final ApiParameter<StackName> STACK =
      new ApiParameter<>(
          "stack", StackName.class, "Stack name", "to list stacks, run: pcctl stack ls");
  public static final ApiParameter<SourceName> SOURCE =
      new ApiParameter<>(
          "source", SourceName.class, "Source name", "to list sources, run: pcctl source ls");
  public static final ApiParameter<ShareName> SHARE =
      new ApiParameter<>(
          "share", ShareName.class, "Share name", "to list shares, run: pcctl share ls");
  public static final ApiParameter<SecretName> SECRET =
      new ApiParameter<>(
          "secret", SecretName.class, "Secret name", "to list secrets, run: pcctl secret ls");
  public static final ApiParameter<SwarmServiceName> SWARM_SERVICE =
      new ApiParameter<>(
          "service",
          SwarmServiceName.class,
          "Service name in the swarm: STACK_SERVICE",
          "to list services, run: pcctl top");
  public static final ApiParameter<CertificateDomain> DOMAIN =
      new ApiParameter<>(
          "domain",
          CertificateDomain.class,
          "Domain of the certificate",
          "to list certificates, run: pcctl cert ls");
  public static final ApiParameter<RegistryHost> REGISTRY =
      new ApiParameter<>(
          "registry",
          RegistryHost.class,
          "Host name and optional port of a registry; `docker.io` for Docker Hub",
          "to list registries, run: pcctl registry ls");
  public static final ApiParameter<FindingCode> FINDING_CODE =
      new ApiParameter<>(
          "code", FindingCode.class, "Code of a finding", "see docs/troubleshooting.md");
  public static final ApiParameter<ApprovalId> APPROVAL =
      new ApiParameter<>(
          "approval",
          ApprovalId.class,
          "Approval ID",
          "to list approvals, run: pcctl cluster approvals");
  public static final ApiParameter<OperationId> OPERATION =
      new ApiParameter<>(
          "operation",
          OperationId.class,
          "Operation ID",
          "to list operations, run: pcctl operation ls");
  public static final ApiParameter<JoinKeyId> JOIN_KEY =
      new ApiParameter<>(
          "key", JoinKeyId.class, "Join key ID", "to list join keys, run: pcctl cluster key ls");
  public static final ApiParameter<Long> REVISION =
      new ApiParameter<>(
          "revision",
          Long.class,
          "Revision of cluster.yml",
          "to list revisions, run: pcctl cluster history");
  public static final ApiParameter<UserName> USER =
      new ApiParameter<>("user", UserName.class, "User name", "to list users, run: pcctl user ls");
  public static final ApiParameter<String> TOKEN =
      new ApiParameter<>("token", String.class, "Token ID, not the token itself");

  public static final ApiParameter<String> EXEC_SESSION =
      new ApiParameter<>("session", String.class, "Session ID from the `started` event");

  public static final ApiParameter<Boolean> DRY_RUN =
      new ApiParameter<>(
          "dry_run", Boolean.class, "Validate and preview the change without applying it");
  public static final ApiParameter<String> HASH =
      new ApiParameter<>(
          "hash",
          String.class,
          "The `hash` of the previous response; the request waits until it changes");
  public static final ApiParameter<Long> WAIT =
      new ApiParameter<>(
          "wait", Long.class, "Seconds to wait for a change; larger values than 25 count as 25");
  public static final ApiParameter<Long> AFTER_EVENT =
      new ApiParameter<>("after", Long.class, "Return only the events after this ID");
  public static final ApiParameter<Long> EVENT_LIMIT =
      new ApiParameter<>(
          "limit",
          Long.class,
          "Return at most this many events: the newest, or with `after` the oldest");
  public static final ApiParameter<EventType> EVENT_TYPE =
      new ApiParameter<>("type", EventType.class, "Return only events of this type");
  public static final ApiParameter<ClusterEvent.Severity> EVENT_SEVERITY =
      new ApiParameter<>(
          "severity", ClusterEvent.Severity.class, "Return only events of at least this severity");
  public static final ApiParameter<EventSubject.Filter> EVENT_SUBJECT =
      new ApiParameter<>(
          "subject",
          EventSubject.Filter.class,
          "Return only events about this subject: KIND or KIND/NAME");
  public static final ApiParameter<String> REASON =
      new ApiParameter<>("reason", String.class, "Description of the change for the history");
  public static final ApiParameter<Boolean> REJECT_OLD_REVISION =
      new ApiParameter<>(
          "reject_old_revision",
          Boolean.class,
          "Return 409 if the submitted cluster.yml equals an older revision, which would undo"
              + " later changes. Set this if the file was not read from the cluster just now");
  public static final ApiParameter<String> FINGERPRINT =
      new ApiParameter<>(
          "fingerprint", String.class, "Return 409 if the pending node has a different key");
  public static final ApiParameter<Boolean> LEADER_ONLY =
      new ApiParameter<>(
          "leader_only",
          Boolean.class,
          "Return 503 instead of observations that were cached from a previous leader");
  public static final ApiParameter<Boolean> FULL_HEAL =
      new ApiParameter<>(
          "full", Boolean.class, "Check all files, not only those that are known to be outdated");
  public static final ApiParameter<Boolean> NAMED_VOLUMES =
      new ApiParameter<>(
          "named", Boolean.class, "Also list the named Docker volumes of all nodes, with sizes");
  public static final ApiParameter<Long> STACK_REVISION =
      new ApiParameter<>(
          "revision",
          Long.class,
          "Use this revision of the stack instead of the default",
          "to list revisions, run: pcctl stack history STACK");
  public static final ApiParameter<Boolean> CREATE_ONLY =
      new ApiParameter<>("create_only", Boolean.class, "Return 409 if the secret exists");
  public static final ApiParameter<Boolean> OVERWRITE =
      new ApiParameter<>(
          "overwrite",
          Boolean.class,
          "Also replace a stack that is not an app, and drop omitted domains and volumes");
  public static final ApiParameter<String> LOG_SERVICE =
      new ApiParameter<>("service", String.class, "Return only the logs of this service");
  public static final ApiParameter<Long> LOG_TAIL =
      new ApiParameter<>("tail", Long.class, "Number of lines to return per container");
  public static final ApiParameter<Long> LOG_SINCE =
      new ApiParameter<>("since", Long.class, "Maximum age of the lines, in seconds");
  public static final ApiParameter<Boolean> LOG_FAILED =
      new ApiParameter<>(
          "failed", Boolean.class, "Return the logs of the last failed container of each service");
  public static final ApiParameter<String> LOG_AFTER =
      new ApiParameter<>("after", String.class, "Continue from the `next` of an earlier response");

  public static final ApiParameter<BackupId> BACKUP =
      new ApiParameter<>(
          "backup", BackupId.class, "Backup ID", "to list backups, run: pcctl backup history");
  public static final ApiParameter<String> BACKUP_PATH =
      new ApiParameter<>(
          "path", String.class, "The `path` of an entry; omit it to list the mounts and dumps");
  public static final ApiParameter<String> FILE_PATH =
      new ApiParameter<>(
          "path",
          String.class,
          "A service and a path in one of its mounts, such as `web:/data/app.ini`");
  public static final ApiParameter<Boolean> ARCHIVE =
      new ApiParameter<>("archive", Boolean.class, "Return a tar archive, also of a directory");
  public static final ApiParameter<String> UPLOAD =
      new ApiParameter<>("upload", String.class, "The ID of the upload");
  public static final ApiParameter<String> IMPORT_SOURCE =
      new ApiParameter<>(
          "source", String.class, "The host and the directory of the Compose project");
  public static final ApiParameter<String> IMPORT_ATTEMPT =
      new ApiParameter<>(
          "attempt", String.class, "A random ID that the client has chosen for this run");
  public static final ApiParameter<Long> OFFSET =
      new ApiParameter<>(
          "offset", Long.class, "The number of bytes that were sent before this request");
  public static final ApiParameter<Boolean> ALL_CLUSTERS =
      new ApiParameter<>("all", Boolean.class, "Also list the backups of other clusters");
  public static final ApiParameter<Boolean> COVERAGE =
      new ApiParameter<>(
          "coverage", Boolean.class, "Also list the data that is and is not backed up");
  public static final ApiParameter<String> TOTP_CODE =
      new ApiParameter<>(
          "code", String.class, "A current one-time code; required to turn off one's own");

  public static final ApiParameter<Boolean> NO_BACKUP =
      new ApiParameter<>("no_backup", Boolean.class, "Do not back up the stack's data first");

  private ApiParameters() {}
}
