package org.personalcontainers.core.api.workload;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.ServiceFieldChange;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.operation.OperationId;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The result of deploying a stack.
 *
 * @param content the hash of the whole stack, which identifies this deployment
 * @param services the services that are created, updated or removed
 * @param notices warnings about settings in the file that are ignored
 * @param diff a line diff against the previously deployed file, if any
 * @param mounts what replaces the bind mounts of local paths; set only by a dry run
 * @param storage where the data of each mount lives; set only when a compose file is deployed
 * @param passwords the passwords that this deployment generated; never set by a dry run
 * @param resetsApp true if omitted settings of an app are reset; clients ask for confirmation
 * @param backup the operation that backs up the stack, and then makes this deployment
 * @param pull the operation that pulls the new images, and then continues with the backup or this
 *     deployment
 * @param summary set only when a compose file is deployed
 */
public record DeployStackResult(
    StackName stack,
    ApplySpecResult.Outcome outcome,
    ContentHash content,
    List<Service> services,
    List<String> notices,
    String diff,
    List<BindMapping> mounts,
    List<MountStorage> storage,
    Optional<SortedMap<VariableName, String>> passwords,
    Optional<Boolean> resetsApp,
    Optional<OperationId> backup,
    Optional<OperationId> pull,
    Optional<DeploymentSummary> summary) {
  public DeployStackResult {
    mounts = List.copyOf(mounts);
    storage = List.copyOf(storage);
    passwords = passwords.map(SortedCopies::copy).filter(all -> !all.isEmpty());
    services = List.copyOf(services);
    notices = List.copyOf(notices);
  }

  public DeployStackResult(
      StackName stack,
      ApplySpecResult.Outcome outcome,
      ContentHash content,
      List<Service> services,
      List<String> notices,
      String diff) {
    this(
        stack,
        outcome,
        content,
        services,
        notices,
        diff,
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public DeployStackResult withMounts(List<BindMapping> newMounts) {
    return new DeployStackResult(
        stack, outcome, content, services, notices, diff, newMounts, storage, passwords, resetsApp,
        backup, pull, summary);
  }

  public DeployStackResult withStorage(
      List<MountStorage> newStorage, DeploymentSummary newSummary) {
    return new DeployStackResult(
        stack,
        outcome,
        content,
        services,
        notices,
        diff,
        mounts,
        newStorage,
        passwords,
        resetsApp,
        backup,
        pull,
        Optional.of(newSummary));
  }

  public DeployStackResult withNotices(List<String> newNotices) {
    return new DeployStackResult(
        stack,
        outcome,
        content,
        services,
        newNotices,
        diff,
        mounts,
        storage,
        passwords,
        resetsApp,
        backup,
        pull,
        summary);
  }

  public DeployStackResult withPasswords(SortedMap<VariableName, String> generated) {
    return new DeployStackResult(
        stack,
        outcome,
        content,
        services,
        notices,
        diff,
        mounts,
        storage,
        Optional.of(generated),
        resetsApp,
        backup,
        pull,
        summary);
  }

  public DeployStackResult withOperations(
      Optional<OperationId> newPull, Optional<OperationId> newBackup) {
    return new DeployStackResult(
        stack, outcome, content, services, notices, diff, mounts, storage, passwords, resetsApp,
        newBackup, newPull, summary);
  }

  public DeployStackResult withAppReset() {
    return new DeployStackResult(
        stack,
        outcome,
        content,
        services,
        notices,
        diff,
        mounts,
        storage,
        passwords,
        Optional.of(true),
        backup,
        pull,
        summary);
  }

  /** For a change without a compose file. */
  public DeployStackResult(
      StackName stack,
      ApplySpecResult.Outcome outcome,
      ContentHash content,
      List<Service> services,
      List<String> notices) {
    this(stack, outcome, content, services, notices, "");
  }

  /** Omits the diff, because the file may contain secrets. */
  @Override
  public String toString() {
    return "DeployStackResult[" + stack + ", " + outcome + "]";
  }

  /**
   * The change of one service.
   *
   * @param fields the settings that differ from the deployed service; empty for a new service
   */
  public record Service(ServiceName name, Kind kind, List<ServiceFieldChange> fields) {
    public Service {
      fields = List.copyOf(fields);
    }

    public Service(ServiceName name, Kind kind) {
      this(name, kind, List.of());
    }
  }

  public enum Kind {
    CREATE,
    UPDATE,
    REMOVE,
    /** The service is stopped until an operator starts the stack again. */
    STOP
  }
}
