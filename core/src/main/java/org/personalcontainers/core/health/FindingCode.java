package org.personalcontainers.core.health;

import java.time.Duration;

/**
 * The stable code of a finding. Each code has a section in docs/troubleshooting.md. The argument is
 * the delay in seconds.
 */
public enum FindingCode {
  // Managers
  QUORUM_LOST(15),
  MANAGER_UNREACHABLE(20),
  RAFT_LOG_DAMAGED(0),
  MANAGER_REVOKED(10),
  MIXED_VERSIONS(0),

  // Nodes
  NODE_UNREACHABLE(10),
  AGENT_UNRESPONSIVE(20),
  NODE_IDENTITY_LOST(10),

  // Network
  PORT_BLOCKED(10),
  NETWORK_PARTITION(15),
  UDP_NOT_CHECKED(120),

  // Machines
  DISK_FULL(0),
  DISK_FILLING(0),
  DISK_READ_ONLY(0),
  INODES_LOW(0),
  MEMORY_PRESSURE(45),
  OOM_KILL(0),
  CLOCK_SKEW(20),
  UNDER_VOLTAGE(0),
  CPU_THROTTLED(120),
  KERNEL_MODULES_MISSING(0),
  MEMORY_LIMITS_IGNORED(0),
  CLOCK_NOT_SYNCHRONIZED(120),
  DNS_DEPENDS_ON_CLUSTER(0),

  // Volumes
  VOLUME_SPLIT_BRAIN(0),
  BRICK_EMPTIED(10),
  VOLUME_DEGRADED(30),
  VOLUME_UNAVAILABLE(20),
  HEAL_STALLED(0),
  HEAL_PENDING(60),
  VOLUME_NOT_REPLICATED(0),
  DATABASE_ON_SHARED_VOLUME(0),
  BLOCK_VOLUME_DETACHED(45),
  BLOCK_VOLUME_FILLING(0),
  BLOCK_VOLUME_IO_ERROR(0),
  BLOCK_VOLUME_COPIES_DIFFER(0),
  NODE_FENCED(45),
  STORAGE_CERTIFICATE_EXPIRING(60),

  // Services and certificates
  DATABASE_UNAVAILABLE(60),
  SERVICE_DEGRADED(30),
  SERVICE_CRASH_LOOP(0),
  SERVICE_UNHEALTHY(20),
  SERVICE_NOT_STARTING(900),
  FAILOVER_NOT_READY(600),
  JOB_FAILED(0),
  DEPLOYMENT_FAILED(0),
  DEPLOYMENT_ROLLED_BACK(0),
  CERTIFICATE_NOT_ISSUED(600),
  CERTIFICATE_NOT_RENEWED(0),
  INGRESS_UNAVAILABLE(20),
  ROUTE_FAILING(20),
  INGRESS_MISMATCH(30),
  INTERNAL_INGRESS_UNAVAILABLE(30),
  VIP_UNAVAILABLE(20),
  VIP_CONFLICT(20),
  DYNAMIC_DNS_FAILED(180),
  DNS_RECORD_NOT_OWNED(0),

  // Backups
  BACKUP_NOT_CONFIGURED(0),
  BACKUP_REPOSITORY_UNREACHABLE(0),
  BACKUP_FAILED(0),
  BACKUP_TOO_OLD(0),
  BACKUP_INCONSISTENT(0),
  RESTORE_TEST_FAILED(0),
  RESTORE_FAILED(0),
  CLUSTER_PAUSED(0),

  // Maintenance
  UPDATES_AVAILABLE(0),
  REBOOT_REQUIRED(0),
  MAINTENANCE_WINDOW_MISSED(0),
  REPLICAS_ON_ONE_NODE(0),

  // Reconciliation
  OPERATION_FAILED(0),
  APPROVAL_REQUIRED(0),
  MANUAL_ACTION_REQUIRED(0),
  RECONCILIATION_BLOCKED(45),
  NODE_NOT_READY(30),
  SWARM_UNAVAILABLE(45),
  HEALTH_UNKNOWN(45),
  CONFIGURATION_NOTICE(0),

  // Alerts
  ALERT_DELIVERY_FAILED(0);

  private final int delaySeconds;

  FindingCode(int delaySeconds) {
    this.delaySeconds = delaySeconds;
  }

  /** Returns whether the condition also occurs briefly in a healthy cluster that is busy. */
  public boolean isNormalAtFirst() {
    return this == RECONCILIATION_BLOCKED
        || this == HEALTH_UNKNOWN
        || this == MEMORY_PRESSURE
        || (delaySeconds > 60 && this != CERTIFICATE_NOT_ISSUED);
  }

  /** Returns how long the condition must last before it is confirmed. */
  public Duration delay() {
    return Duration.ofSeconds(delaySeconds);
  }
}
