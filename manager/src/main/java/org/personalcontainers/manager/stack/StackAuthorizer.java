package org.personalcontainers.manager.stack;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.RenderedStack;
import org.personalcontainers.core.compose.SecretReferences;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.yaml.ComposePrivileges;
import org.personalcontainers.core.spec.HostPath;
import org.personalcontainers.core.spec.SecretName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.cluster.RequestContext;
import org.personalcontainers.manager.reconciler.ClusterState;
import org.personalcontainers.manager.user.Caller;
import org.personalcontainers.manager.user.UserRequestException;

/**
 * Reserves privileged stacks for admins: the ingress stacks, and stacks with settings that give
 * access to the host or log the cluster in to a registry. Every check passes for an admin.
 */
public record StackAuthorizer(Caller caller, ClusterState state, StackRepository stacks) {
  private static final int MAX_PROBLEMS = 20;

  public static StackAuthorizer of(ApiContext context, RequestContext request) {
    return new StackAuthorizer(request.caller(), context.state(), StackRepository.of(context));
  }

  /**
   * Checks that the caller can change the stack at all. A deployer must not replace a privileged
   * stack, because the new services would inherit its volumes and networks. Docker names those
   * STACK_KEY, so stacks "a" and "a_b" can share them too.
   */
  public void checkChange(StackName name) {
    if (caller.role() == UserRole.ADMIN) {
      return;
    }
    SortedSet<StackName> names = new TreeSet<>(state.stacks().keySet());
    names.addAll(StackCatalogue.INGRESS_STACKS);
    names.add(StackCatalogue.TRACING_STACK);
    names.add(name);
    for (StackName other : names) {
      if (other.equals(name)) {
        reject(
            "changing stack \"" + name + "\"", currentPrivileges(other), "ask an admin to do this");
      } else if (name.value().startsWith(other + "_") || other.value().startsWith(name + "_")) {
        reject(
            "using a name that overlaps with stack \"" + other + "\"",
            currentPrivileges(other),
            "choose another stack name");
      }
    }
  }

  /** Checks that the caller can run commands in the stack's containers. */
  public void checkExec(StackName name) {
    if (caller.role() != UserRole.ADMIN) {
      reject(
          "running a command in stack \"" + name + "\"",
          currentPrivileges(name),
          "ask an admin to do this");
    }
  }

  /** Checks that the caller can run this revision. */
  public void checkContent(StackName name, StackRevision revision) {
    if (caller.role() != UserRole.ADMIN) {
      reject(
          "running stack \"" + name + "\"",
          privileges(name, revision).toList(),
          "remove these settings, or ask an admin to deploy the stack; see docs/guides/users.md");
    }
  }

  /** Checks that the caller can create this path for the stack. */
  void checkUpload(StackName name, HostPath path) {
    checkChange(name);
    if (caller.role() != UserRole.ADMIN) {
      reject(
          "uploading to " + path,
          privileges(name).bind(path.value()).stream().toList(),
          "ask an admin to do this");
    }
  }

  /** Checks that the caller can change a secret that these stacks use. */
  public void checkSecretChange(SecretName secret, List<StackName> usedBy) {
    if (caller.role() == UserRole.ADMIN) {
      return;
    }
    if (state.spec().ingress().dns().filter(dns -> !dns.zonesUsing(secret).isEmpty()).isPresent()) {
      caller.require(UserRole.ADMIN, "changing the DNS credential \"" + secret + "\"");
    }
    if (state.spec().alertSecrets().contains(secret)) {
      caller.require(UserRole.ADMIN, "changing the alert credential \"" + secret + "\"");
    }
    for (StackName stack : usedBy) {
      reject(
          "changing a secret of stack \"" + stack + "\"",
          currentPrivileges(stack),
          "ask an admin to do this");
    }
  }

  boolean isPrivileged(StackName name) {
    return !currentPrivileges(name).isEmpty();
  }

  private List<String> currentPrivileges(StackName name) {
    if (name.equals(StackCatalogue.TRACING_STACK)) {
      return List.of("the tracing stack receives the URL of every request to the ingress");
    }
    if (new StackPasswords(stacks, name).areRetainedForAdmins()) {
      return List.of("the passwords of a removed privileged stack are kept under the name " + name);
    }
    return StackCatalogue.INGRESS_STACKS.contains(name)
        ? List.of("the " + name + " stack runs the cluster's ingress")
        : currentRevision(name).flatMap(revision -> privileges(name, revision)).distinct().toList();
  }

  private Stream<String> privileges(StackName name, StackRevision revision) {
    return Stream.of(
            state.spec().alertSecrets().stream()
                .filter(revision.secretUses().references()::containsKey)
                .map(secret -> "secrets: \"" + secret + "\" is the credential of an alert channel"),
            privileges(name).find(content(name, revision)).stream(),
            revision.registryLogin(name).stream()
                .map(login -> "x-registry-login: logs the cluster in to " + login.registry()))
        .flatMap(problems -> problems);
  }

  private Stream<StackRevision> currentRevision(StackName name) {
    Optional<ContentHash> content =
        switch (state.stacks().getOrDefault(name, new DesiredStack.Removed())) {
          case DesiredStack.Running run -> Optional.of(run.content());
          case DesiredStack.Stopped stopped -> Optional.of(stopped.content());
          case DesiredStack.Removed _ -> Optional.empty();
        };
    return content.flatMap(hash -> stacks.current(name, hash)).stream();
  }

  private RenderedStack content(StackName name, StackRevision revision) {
    return stacks
        .resolveSecrets(name, revision)
        .map(SecretReferences.Resolved::stack)
        .orElse(revision.stack());
  }

  /** The private directory and the directories of the ingress are reserved for admins. */
  private ComposePrivileges privileges(StackName name) {
    List<Path> reserved = new ArrayList<>();
    for (VolumeSpec volume : state.spec().storage().volumes().values()) {
      if (volume.tree() == VolumeSpec.Layout.STANDARD) {
        reserved.add(Path.of(volume.mount().value(), "private"));
      }
    }
    StackCatalogue.INGRESS_STACKS.stream()
        .flatMap(ingress -> currentRevision(ingress).map(revision -> content(ingress, revision)))
        .map(ComposePrivileges::bindSources)
        .forEach(reserved::addAll);
    return new ComposePrivileges(state.spec(), name, reserved);
  }

  private static void reject(String action, List<String> problems, String remedy) {
    if (!problems.isEmpty()) {
      throw new UserRequestException(
          new ApiError(
              ErrorCode.FORBIDDEN,
              action + " requires the admin role",
              remedy,
              problems.stream().limit(MAX_PROBLEMS).toList(),
              Optional.empty()));
    }
  }
}
