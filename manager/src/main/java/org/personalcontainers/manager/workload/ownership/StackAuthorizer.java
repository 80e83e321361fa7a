package org.personalcontainers.manager.workload.ownership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.CallerIdentity;
import org.personalcontainers.core.api.workload.StackOwners;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.SharedResource;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.privilege.ComposePrivileges;
import org.personalcontainers.core.compose.privilege.TaskSizeEstimate;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.ledger.SwarmRecord;
import org.personalcontainers.core.plan.PlanningInput;
import org.personalcontainers.core.status.StackStatus;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.SourceName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.NameListFormatter;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.secret.SecretRecord;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.stack.AuthorizedRevision;
import org.personalcontainers.manager.workload.stack.LocalBindPlan;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.manager.workload.stack.StackPasswords;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Decides what a caller can do with stacks and secrets. The rules are:
 *
 * <ul>
 *   <li>A deployer uses only the stacks that they own, and the secrets that they have set.
 *   <li>A stack with an owner has no privileged setting, also if an admin deploys it.
 *   <li>Stacks with different owners share no host name, Traefik name, port or directory.
 * </ul>
 *
 * @param observed the stacks in the swarm; empty if they are unknown
 */
public record StackAuthorizer(
    Caller caller,
    ClusterState state,
    StackRepository stacks,
    StackOwners owners,
    Optional<SortedMap<StackName, StackStatus>> observed) {
  private static final int MAX_PROBLEMS = 20;

  /** For each owner: about 300 ordinary tasks, and a sixth of what an agent reads at once. */
  private static final int MAX_TASK_BYTES = 1_000_000;

  public static StackAuthorizer of(ApiContext context, RequestContext request) {
    ClusterState state = context.state();
    return of(request.caller(), state, StackRepository.of(context), context.planningInput(state));
  }

  /** For a change that the cluster makes by itself, which gives an owner no admin's rights. */
  public static StackAuthorizer asOwner(
      StackName name, ClusterState state, StackRepository stacks, PlanningInput input) {
    return of(ownerOf(name, stacks), state, stacks, input);
  }

  /** Returns the stack's owner as a deployer, or else an admin. */
  public static Caller ownerOf(StackName name, StackRepository stacks) {
    return StackOwnership.read(stacks.documents())
        .of(name)
        .map(user ->
            new Caller(user.value(), UserRole.DEPLOYER, "local", CallerIdentity.Method.TOKEN, ""))
        .orElse(new Caller("cluster.yml", UserRole.ADMIN, "local"));
  }

  private static StackAuthorizer of(
      Caller caller, ClusterState state, StackRepository stacks, PlanningInput input) {
    return new StackAuthorizer(
        caller,
        state,
        stacks,
        StackOwnership.read(stacks.documents()),
        state.ledger().swarm() instanceof SwarmRecord.Created
            ? input.observedStacks()
            : Optional.of(Collections.emptySortedMap()));
  }

  /** Checks that the caller owns the stack, or that its name is unused. */
  public void checkAccess(StackName name) {
    if (isAdmin()) {
      return;
    }
    if (!caller.covers(name)) {
      throw ApiException.forbidden(
          "this token is limited to the stacks " + NameListFormatter.format(caller.stacks()),
          "to create another token, run: pcctl token create --stack " + name);
    }
    if (owners.of(name).isEmpty() ? isUsed(name) : !isOwn(name) || isUnmanaged(name)) {
      throw notOwner(caller, name);
    }
  }

  private boolean isUsed(StackName name) {
    if (isReserved(name)
        || state.stacks().containsKey(name)
        || state.spec().stacks().containsKey(name)
        || !new StackPasswords(stacks, name).of(Optional.empty()).isEmpty()) {
      return true;
    }
    if (observed.isEmpty()) {
      throw ApiException.unavailable(
          "cannot check that the name \"" + name + "\" is unused: the swarm's stacks are unknown",
          "try again");
    }
    return observed.get().containsKey(name)
        || otherNames(name).anyMatch(other -> overlaps(name, other) && !isOwn(other));
  }

  /** Checks that the caller can set or remove a secret that these stacks use. */
  public void checkSecretChange(SecretName secret, List<StackName> usedBy) {
    boolean isNew = new SecretRepository(stacks.documents()).find(secret).isEmpty();
    if (!isAdmin()
        && !((isNew || secretOwner(secret).equals(caller.user())) && canUse(secret, usedBy))) {
      throw ApiException.forbidden(
          "secret \"%s\" was set by another user, or is used outside your stacks".formatted(secret),
          "choose another name, or ask an admin to do this");
    }
  }

  /** A deployer can create and mount a secret under a name that an admin is likely to choose. */
  public void checkNotDisclosed(SecretName secret, List<StackName> usedBy) {
    if (isAdmin() && secretOwner(secret).isPresent() && !usedBy.isEmpty()) {
      throw ApiException.conflict(
          "secret \"%s\" belongs to %s, who could read your value in these stacks: %s"
              .formatted(secret, describe(secretOwner(secret)), NameListFormatter.format(usedBy)),
          "choose another name; or, to give them the value, run: pcctl secret rotate " + secret);
    }
  }

  private boolean canUse(SecretName secret, List<StackName> usedBy) {
    return usedBy.stream().allMatch(this::isOwn)
        && !state.spec().authenticatesWith(secret)
        && state.spec().ingress().dns().stream().allMatch(dns -> dns.zonesUsing(secret).isEmpty());
  }

  /** Checks a revision before it is stored or started, whoever deploys it. */
  public AuthorizedRevision checkRevision(StackName name, StackRevision revision) {
    checkAccess(name);
    stacks.requireSecrets(revision);
    // In a dry run, a deployer has not claimed the name yet.
    Optional<UserName> owner = isAdmin() ? owners.of(name) : caller.user();
    Optional<StackRevision> current = current(name);
    if (isAdmin() && owner.isPresent() && current.isEmpty()) {
      throw ApiException.conflict(
          "the name \"%s\" belongs to %s, who may have left files under it"
              .formatted(name, describe(owner)),
          "choose another name, or run: pcctl stack owner " + name + " --none");
    }
    if (owner.isPresent()) {
      reject(
          "stack \"%s\" belongs to %s, so it cannot have these settings"
              .formatted(name, describe(owner)),
          privileges(name, revision),
          "change them as docs/guides/users.md describes, or have an admin run: pcctl stack owner "
              + name
              + " --none");
    }
    owner.ifPresent(user -> checkTaskSize(name, revision, current, user));
    List<StackRevision> earlier = earlierGrants(name, revision, owner);
    Stream<StackRevision> granted = Stream.concat(current.stream(), earlier.stream());
    reject(
        "stack \"" + name + "\" cannot use what belongs to others",
        Stream.concat(
            addedSecrets(revision, current, earlier, owner),
            isAdmin() ? Stream.empty() : addedShares(name, revision, granted)),
        "use secrets that the stack's owner has set; if an admin deploys the stack with another secret, network, share or registry, it keeps that");
    return authorize(name, revision, owner);
  }

  /** Stopped stacks count too. An owner who is above the limit can make every other change. */
  private void checkTaskSize(
      StackName name, StackRevision revision, Optional<StackRevision> current, UserName owner) {
    double bytes = taskBytes(revision);
    if (bytes <= current.map(this::taskBytes).orElse(0.0)) {
      return;
    }
    double total =
        bytes
            + state.stacks().keySet().stream()
                .filter(other -> !other.equals(name) && owners.of(other).equals(Optional.of(owner)))
                .flatMap(other -> current(other).stream())
                .mapToDouble(this::taskBytes)
                .sum();
    if (total > MAX_TASK_BYTES) {
      throw ApiException.forbidden(
          "the definitions of all tasks of user %s would take %.0f kB in the swarm, and the limit is %d kB"
              .formatted(owner, total / 1000, MAX_TASK_BYTES / 1000),
          "use fewer replicas, move long values into configs, or have an admin run: pcctl stack owner "
              + name
              + " --none");
    }
  }

  private double taskBytes(StackRevision revision) {
    return RenderedServices.parse(revision.stack().compose())
        .map(it -> TaskSizeEstimate.bytes(it.file(), state.spec().nodes().size()))
        .orElse(0.0);
  }

  /** The checks for every revision of every stack. */
  private AuthorizedRevision authorize(
      StackName name, StackRevision revision, Optional<UserName> owner) {
    // An agent deploys only what it can parse.
    if (ComposeYaml.parseStored(
            name + " (rendered)", revision.stack().compose(), VariableValues.NONE)
        instanceof ComposeParseResult.Invalid(var problems)) {
      throw ApiException.invalidStack(problems);
    }
    checkConflicts(name, Optional.of(revision), owner);
    return new AuthorizedRevision(name, revision);
  }

  /**
   * Returns the stored revisions of the same file that only the owner has replaced. A rollback
   * keeps what they were granted. A source has what its settings allow now.
   */
  private List<StackRevision> earlierGrants(
      StackName name, StackRevision revision, Optional<UserName> owner) {
    List<StackRevision> found = new ArrayList<>();
    if (owner.filter(it -> !it.value().startsWith(SourceName.ACTOR_PREFIX)).isPresent()) {
      int next = stacks.nextNumber(name);
      for (StackRevision old : stacks.revisions(name)) {
        // A revision that is no longer stored may have been an admin's.
        if (old.number() != --next) {
          break;
        }
        if (old.text().equals(revision.text())) {
          found.add(old);
        }
        if (!old.by().equals(owner.orElseThrow().value())) {
          break;
        }
      }
    }
    return found;
  }

  /**
   * The owner of a name must get neither a privileged revision, nor the data of others.
   *
   * @param saved the revision in the backup, whose grants stay valid
   * @param isOwn whether the backup was made under the same name and owner
   */
  public AuthorizedRevision checkRestore(
      StackName name, StackRevision revision, StackRevision saved, boolean isOwn) {
    if (owners.of(name).isPresent()) {
      reject(
          "stack \"%s\" belongs to %s, so it cannot get this backup"
              .formatted(name, describe(owners.of(name))),
          isOwn
              ? Stream.concat(
                  privileges(name, revision),
                  addedShares(
                      name, revision, Stream.concat(current(name).stream(), Stream.of(saved))))
              : Stream.of("it is the backup of another stack or owner"),
          "choose another name, or run: pcctl stack owner " + name + " --none");
    }
    return authorize(name, revision, owners.of(name));
  }

  /** A rollback can restore any stored revision, so all of them must be unprivileged. */
  void checkTransfer(StackName name, UserName owner) {
    checkAccess(name);
    if (isReserved(name) || isUnmanaged(name)) {
      throw ApiException.forbidden(
          "stack \"" + name + "\" is part of the ingress, or was not deployed with pcctl",
          "leave it to the admins");
    }
    reject(
        "stack \"" + name + "\" cannot have an owner, because of settings in its revisions",
        stacks.revisions(name).stream().flatMap(revision -> privileges(name, revision)),
        "remove the stack, deploy it without these settings, and then set the owner");
    checkConflicts(name, current(name), Optional.of(owner));
  }

  private Stream<String> privileges(StackName name, StackRevision revision) {
    return Stream.concat(
        composePrivileges(name).find(content(name, revision)).stream(),
        revision.registryLogin(name).stream()
            .map(login -> "x-registry-login: logs the cluster in to " + login.registry()));
  }

  /** Checks that the caller can create this path for the stack. */
  void checkUpload(StackName name, HostPath path) {
    if (!isAdmin()) {
      reject(
          "cannot upload to " + path,
          composePrivileges(name).bind(path.value()).stream(),
          "use a source such as ./data");
    }
  }

  private ComposePrivileges composePrivileges(StackName name) {
    return new ComposePrivileges(state.spec(), name, LocalBindPlan.directory(state.spec(), name));
  }

  /** An admin can add an admin's secret to any stack. A deployer's secret stays in their stacks. */
  private Stream<String> addedSecrets(
      StackRevision revision,
      Optional<StackRevision> current,
      List<StackRevision> earlier,
      Optional<UserName> owner) {
    return revision.secretUses().references().keySet().stream()
        .filter(secret -> current.filter(before -> uses(before, secret)).isEmpty())
        .filter(secret ->
            earlier.stream().noneMatch(old -> uses(old, secret) && isUnchangedSince(secret, old)))
        .filter(
            secret -> !allowedForSource(owner).contains(SharedResource.Kind.SECRET.named(secret)))
        .filter(secret -> secretOwner(secret).isEmpty() ? !isAdmin() : !canAdd(secret, owner))
        .map(secret -> "secret " + secret + " belongs to " + describe(secretOwner(secret)));
  }

  /** Another secret can have the name by now. */
  private boolean isUnchangedSince(SecretName secret, StackRevision revision) {
    return secretRecord(secret)
        .filter(it -> it.owner().isEmpty() && it.at().isBefore(revision.at()))
        .isPresent();
  }

  private boolean canAdd(SecretName secret, Optional<UserName> owner) {
    Stream<StackName> usedBy =
        state.stacks().keySet().stream()
            .filter(other -> current(other).filter(revision -> uses(revision, secret)).isPresent());
    return secretOwner(secret).equals(owner) && (isAdmin() || canUse(secret, usedBy.toList()));
  }

  private static boolean uses(StackRevision revision, SecretName secret) {
    return revision.secretUses().references().containsKey(secret);
  }

  private Stream<String> addedShares(
      StackName name, StackRevision revision, Stream<StackRevision> granted) {
    Set<SharedResource> added = composePrivileges(name).shared(content(name, revision));
    granted.forEach(
        before -> added.removeAll(composePrivileges(name).shared(content(name, before))));
    for (SharedResource allowed : allowedForSource(caller.user())) {
      added.remove(allowed);
      if (allowed.kind() == SharedResource.Kind.WRITABLE_SHARE) {
        added.remove(SharedResource.Kind.SHARE.named(allowed.name()));
      }
    }
    added.removeIf(it -> it.kind() == SharedResource.Kind.NETWORK && isOwnNetwork(it.name()));
    return added.stream().map(resource -> resource.describe() + " belongs to the admins");
  }

  /**
   * The name alone proves nothing. Docker runs a stack only if it can create its networks itself.
   */
  private boolean isOwnNetwork(String network) {
    return ComposePrivileges.providerOf(network)
        .filter(this::isOwn)
        .filter(provider ->
            state.stacks().get(provider) instanceof DesiredStack.Running run && run.hasPassed())
        .flatMap(provider ->
            current(provider)
                .flatMap(it -> ComposeYaml.parse(it.stack()))
                .map(file -> ComposeYaml.networks(file, provider)))
        .filter(own -> own.containsKey(network))
        .isPresent();
  }

  private List<SharedResource> allowedForSource(Optional<UserName> owner) {
    return SourceRecord.all(stacks.documents()).stream()
        .filter(source -> owner.equals(Optional.of(source.owner())))
        .flatMap(source -> source.settings().allowed().stream())
        .toList();
  }

  /** Stopped stacks count too, or else another stack could receive their traffic. */
  private void checkConflicts(
      StackName name, Optional<StackRevision> revision, Optional<UserName> owner) {
    List<StackName> others =
        otherNames(name)
            .filter(other -> !owners.of(other).equals(owner) || !caller.covers(other))
            .toList();
    if (others.isEmpty()) {
      return;
    }
    StackClaims own = claims(name, revision.stream().toList(), Optional.empty());
    for (StackName other : others) {
      Optional<StackStatus> running = observed.map(all -> all.get(other));
      reject(
          "stack \"%s\" conflicts with stack \"%s\" of %s"
              .formatted(name, other, describe(owners.of(other))),
          overlaps(name, other)
              ? Stream.of("their volumes and networks can get the same names")
              : own.sharedWith(claims(other, mayRun(other), running))
                  .map(claim -> "both use " + claim),
          "use other names or ports; only stacks with the same owner can share them, and a token must cover both");
    }
  }

  /** Until a deployment has passed its health check, an earlier revision can run or return. */
  private List<StackRevision> mayRun(StackName name) {
    return state.stacks().get(name) instanceof DesiredStack.Running run && !run.hasPassed()
        ? stacks.revisions(name)
        : current(name).stream().toList();
  }

  private StackClaims claims(
      StackName name, List<StackRevision> revisions, Optional<StackStatus> running) {
    return StackClaims.of(
        name,
        LocalBindPlan.directory(state.spec(), name),
        revisions.stream()
            .flatMap(revision -> RenderedServices.parse(revision.stack().compose()).stream())
            .flatMap(rendered -> rendered.file().services().values().stream())
            .toList(),
        running);
  }

  private Stream<StackName> otherNames(StackName name) {
    SortedSet<StackName> names = new TreeSet<>(owners.owners().keySet());
    state.stacks().keySet().stream()
        .filter(other -> current(other).isPresent())
        .forEach(names::add);
    observed.ifPresent(all -> names.addAll(all.keySet()));
    names.addAll(StackCatalogue.INGRESS_STACKS);
    names.add(StackCatalogue.TRACING_STACK);
    return names.stream().filter(other -> !other.equals(name));
  }

  /** Docker names volumes and networks STACK_KEY, so stacks "a" and "a_b" can share them. */
  private static boolean overlaps(StackName a, StackName b) {
    return a.value().startsWith(b + "_") || b.value().startsWith(a + "_");
  }

  public static boolean isReserved(StackName name) {
    return StackCatalogue.INGRESS_STACKS.contains(name)
        || name.equals(StackCatalogue.TRACING_STACK);
  }

  private boolean isUnmanaged(StackName name) {
    return observed.map(all -> all.get(name)).stream()
        .flatMap(stack -> stack.services().values().stream())
        .anyMatch(service -> service.content().isEmpty());
  }

  private boolean isAdmin() {
    return caller.role() == UserRole.ADMIN;
  }

  private boolean isOwn(StackName name) {
    return caller.covers(name)
        && caller.user().isPresent()
        && owners.of(name).equals(caller.user());
  }

  private Optional<UserName> secretOwner(SecretName secret) {
    return secretRecord(secret).flatMap(SecretRecord::owner);
  }

  private Optional<SecretRecord> secretRecord(SecretName secret) {
    return new SecretRepository(stacks.documents())
        .find(secret)
        .flatMap(SecretRepository.StoredSecret::record);
  }

  private Optional<StackRevision> current(StackName name) {
    return Optional.ofNullable(state.stacks().get(name))
        .flatMap(StackStateLookup::content)
        .flatMap(hash -> stacks.current(name, hash));
  }

  private RenderedStack content(StackName name, StackRevision revision) {
    return stacks
        .resolveSecrets(name, revision)
        .map(SecretReferences.Resolved::stack)
        .orElse(revision.stack());
  }

  static String describe(Optional<UserName> owner) {
    return owner.map(user -> "user " + user).orElse("the admins");
  }

  static ApiException notOwner(Caller caller, StackName name) {
    return ApiException.forbidden(
        "%s does not own stack \"%s\", or the data that exists under this name"
            .formatted(caller.name(), name),
        "choose another name, or ask an admin to run: pcctl stack owner %s %s"
            .formatted(name, caller.name()));
  }

  private static void reject(String message, Stream<String> problems, String remedy) {
    List<String> found = problems.distinct().limit(MAX_PROBLEMS).toList();
    if (!found.isEmpty()) {
      throw new ApiException(
          new ApiError(ErrorCode.FORBIDDEN, message, remedy, found, Optional.empty()));
    }
  }
}
