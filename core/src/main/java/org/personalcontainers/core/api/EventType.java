package org.personalcontainers.core.api;

import static org.personalcontainers.core.api.ClusterEvent.Severity.ERROR;
import static org.personalcontainers.core.api.ClusterEvent.Severity.INFO;
import static org.personalcontainers.core.api.ClusterEvent.Severity.WARNING;

import java.util.Locale;

/** What an event reports. The codes are stored and used by clients: never rename or remove one. */
public enum EventType {
  CLUSTER_BOOTSTRAPPED(INFO),
  CLUSTER_RECOVERED(WARNING),
  SPEC_CHANGED(INFO),
  /** A bug: the validation of a change threw an exception. */
  CHANGE_FAILED(ERROR),
  /** A bug: the plan violates the planner's invariants. Cluster tests fail if this occurs. */
  INVALID_PLAN(ERROR),
  APPROVAL_GRANTED(INFO),
  APPROVAL_EXPIRED(WARNING),

  OPERATION_STARTED(INFO),
  OPERATION_SUCCEEDED(INFO),
  OPERATION_FAILED(ERROR),
  OPERATION_CANCELED(WARNING),
  OPERATION_RETRIED(INFO),

  /** The event has the severity of the finding. */
  FINDING_OPENED(WARNING),
  FINDING_CLOSED(INFO),

  STEP_COMPLETED(INFO),
  STEP_SKIPPED(INFO),
  STEP_RETRYING(WARNING),
  STEP_FAILED(ERROR),

  NODE_ADMITTED(INFO),
  NODE_REPLACED(INFO),
  NODE_UPDATED(INFO),
  NODE_REMOVED(INFO),
  /** A node's disk was restored from an old image. */
  DISK_ROLLBACK(WARNING),
  /** A lost node was cut off from the bricks, so that its block volumes can move. */
  NODE_FENCED(WARNING),
  NODE_READMITTED(INFO),
  VOLUME_MOVED(INFO),
  /** A block volume was mounted again on the same node. */
  VOLUME_REMOUNTED(INFO),
  JOIN_KEY_CREATED(INFO),
  JOIN_KEY_REVOKED(INFO),

  LEADER_ELECTED(INFO),
  LEADER_STOPPED(WARNING),
  LEADERSHIP_TRANSFERRED(INFO),
  MANAGER_JOINED(INFO),
  MANAGER_LEFT(INFO),
  MANAGER_ADDRESS_CHANGED(INFO),
  MANAGER_OUTDATED(ERROR),
  MANAGERS_CONNECTED(INFO),
  MANAGER_DISCONNECTED(WARNING),
  ENCRYPTION_KEY_MISSING(ERROR),
  ENCRYPTION_KEY_RECOVERED(INFO),
  STATE_MIGRATED(INFO),

  STACK_DEPLOYED(INFO),
  STACK_ROLLED_BACK(INFO),
  STACK_SCALED(INFO),
  STACK_RESTARTED(INFO),
  STACK_HEALTHY(INFO),
  /** A deployment failed its health check and was not rolled back. */
  STACK_UNHEALTHY(ERROR),
  STACK_AUTO_ROLLED_BACK(WARNING),
  STACK_STARTED(INFO),
  STACK_STOPPED(INFO),
  STACK_REMOVED(INFO),
  EXEC_STARTED(INFO),
  STACK_FILES_UPLOADED(INFO),
  STACK_FILES_READ(INFO),
  STACK_FILES_DELETED(INFO),
  IMAGE_PUSHED(INFO),
  PUSHED_IMAGES_DELETED(INFO),
  CATALOGUE_CHANGED(INFO),
  JOB_REQUESTED(INFO),
  JOB_RUN_FAILED(WARNING),
  STACK_PASSWORDS_READ(INFO),
  STACK_OWNER_CHANGED(INFO),
  BACKUP_REPOSITORY_SET(INFO),
  BACKUP_CREDENTIALS_READ(INFO),
  BACKUP_FILE_READ(INFO),
  BACKUP_RUN_MISSED(WARNING),
  BACKUP_SKIPPED(WARNING),
  CLUSTER_RESTORED(WARNING),
  SECRET_SET(INFO),
  SECRET_ROTATED(INFO),
  SECRET_REMOVED(INFO),
  IMAGE_UPDATED(INFO),
  IMAGE_UPDATE_AVAILABLE(INFO),
  IMAGES_PRUNED(INFO),
  PUBLIC_ADDRESS_CHANGED(INFO),
  IMAGE_CHECK_FAILED(WARNING),
  SOURCE_CHANGED(INFO),
  SOURCE_REMOVED(INFO),
  SOURCE_DEPLOYMENT_WARNING(WARNING),
  REGISTRY_LOGIN(INFO),
  REGISTRY_LOGOUT(INFO),

  CERTIFICATE_ISSUED(INFO),
  CERTIFICATE_TESTED(INFO),
  CERTIFICATE_RENEWAL_REQUESTED(INFO),
  CERTIFICATE_ORDER_WARNING(WARNING),
  CERTIFICATE_ORDER_FAILED(ERROR),
  ACME_SERVER_CHANGED(INFO),

  ALERT_SENT(INFO),
  ALERT_NOT_DELIVERED(WARNING),
  ALERT_TESTED(INFO),
  ALERT_MUTED(INFO),
  ALERT_UNMUTED(INFO),
  USER_ADDED(INFO),
  USER_ROLE_CHANGED(INFO),
  USER_APPS_CHANGED(INFO),
  USER_PASSWORD_CHANGED(INFO),
  USER_TOTP_CHANGED(INFO),
  USER_REMOVED(INFO),
  USER_LOGGED_IN(INFO),
  LOGIN_LINK_CREATED(INFO),
  TOKEN_CREATED(INFO),
  TOKEN_REMOVED(INFO),
  ENROLLMENT_CREATED(INFO),
  USER_ENROLLED(INFO);

  private final ClusterEvent.Severity severity;

  EventType(ClusterEvent.Severity severity) {
    this.severity = severity;
  }

  /** Returns the severity that new events of this type get. */
  public ClusterEvent.Severity severity() {
    return severity;
  }

  /** Returns the code as it appears in JSON and in filters, such as {@code stack-deployed}. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
