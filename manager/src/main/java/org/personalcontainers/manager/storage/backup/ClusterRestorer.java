package org.personalcontainers.manager.storage.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.storage.BackupList;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.storage.RepositoryListing;
import org.personalcontainers.core.backup.BackupManifest;
import org.personalcontainers.core.backup.RepositoryAccess;
import org.personalcontainers.core.backup.RepositoryQuery;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.operation.BackupAction;
import org.personalcontainers.core.operation.Operations;
import org.personalcontainers.core.operation.WorkloadTask;
import org.personalcontainers.core.spec.BackupSpec;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.core.spec.NetworkSpec;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.spec.VolumeSpec;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.VolumeName;
import org.personalcontainers.manager.cluster.spec.SpecUpdater;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.workload.stack.StackFileWriter;

/**
 * Restores the backups of a lost cluster into a new one. The new cluster keeps its name, its nodes
 * and its CA. Repeating the request continues with what is missing.
 */
public record ClusterRestorer(ApiContext context) {
  public BackupMessages.Started restore(
      RequestContext request, BackupMessages.RestoreCluster options) throws InterruptedException {
    ClusterSpec current = context.state().spec();
    boolean isUsed =
        current.backup().isPresent()
            || BackupRecords.targets(context.state().stacks()).stream()
                .flatMap(Optional::stream)
                .anyMatch(it -> !StackCatalogue.INGRESS_STACKS.contains(it));
    if (isUsed && !current.isPaused()) {
      throw ApiException.conflict(
          "this cluster has stacks or backups of its own",
          "restore into a new cluster, or restore single stacks with pcctl backup init and pcctl backup restore");
    }
    BackupMessages.Credentials given = options.credentials();
    RepositoryAccess unnamed =
        BackupSetupService.access(
            given.repository(),
            given.password().orElse(""),
            given.environment(),
            "",
            given.recoveryKey().orElse(""));
    RepositoryClient repository = RepositoryClient.of(context, unnamed);
    repository.requireReady();
    new BackupSetupService(context)
        .requireOnAllNodes(unnamed, found -> found.state() == RepositoryQuery.State.READY);
    RepositoryListing listing = repository.list();
    List<BackupList.Item> all = select(listing.backups(), options);
    BackupList.Item own =
        all.stream()
            .filter(it -> it.stack().isEmpty())
            .findFirst()
            .orElseThrow(() ->
                ApiException.notFound(
                    "the repository has no complete backup of a cluster",
                    listing.unverified() > 0
                        ? "it has backups with another recovery key; check the key"
                        : "check the location, the cluster and the time"));
    BackupManifest manifest = repository.manifest(own.id());
    List<String> warnings = new ArrayList<>();
    ClusterSpec old = SpecUpdater.parseSpec(manifest.export().clusterYaml());
    ClusterSpec merged =
        options.keepConfiguration() || current.isPaused()
            ? current
            : merge(current, old, replacements(manifest, current), warnings);
    Optional<BackupSpec> paused =
        old.backup().map(it -> it.with(given.repository(), it.prune(), true));
    ClusterSpec spec =
        SpecUpdater.parseSpec(ClusterYaml.print(merged.toBuilder().backup(paused).build()));
    List<BackupList.Item> backups = backups(all, own, manifest, warnings);
    if (!request.isDryRun()) {
      addDocuments(manifest.export().documents());
      var access =
          new RepositoryAccess(
              unnamed.repository(),
              unnamed.password(),
              unnamed.environment(),
              own.cluster(),
              unnamed.key());
      configure(request, access, current, spec);
    }
    List<BackupAction> actions =
        backups.stream().map(backup -> action(backup, manifest.export())).toList();
    boolean replaces =
        backups.stream().anyMatch(backup -> BackupService.isIncomplete(context, backup.stack()));
    return new BackupMessages.Started(
        new BackupService(context).start(request, actions), backups, replaces, warnings);
  }

  private BackupAction action(BackupList.Item backup, BackupManifest.Export old) {
    boolean starts =
        backup
            .stack()
            .filter(it -> old.running().contains(it) || !old.stacks().contains(it))
            .filter(it -> !StackCatalogue.TUNNEL_STACKS.contains(it))
            .isPresent();
    return new BackupAction.Restore(
        backup.stack(),
        backup.id(),
        BackupService.isIncomplete(context, backup.stack()),
        false,
        starts,
        BackupAction.Restore.Stage.CHECK);
  }

  private void configure(
      RequestContext request, RepositoryAccess access, ClusterSpec before, ClusterSpec after)
      throws InterruptedException {
    new BackupSetupService(context)
        .configure(
            request,
            access,
            "restore cluster " + access.host(),
            latest -> {
              if (!latest.equals(before)) {
                throw ApiException.conflict("cluster.yml was changed concurrently", "try again");
              }
              return after;
            });
    context.recordEvent(
        request,
        EventType.CLUSTER_RESTORED,
        EventSubject.CLUSTER,
        "restored the configuration of cluster " + access.host());
  }

  private static List<BackupList.Item> select(
      List<BackupList.Item> all, BackupMessages.RestoreCluster options) {
    List<BackupList.Item> selected =
        all.stream()
            .filter(it ->
                it.reason() != BackupAction.Reason.RESTORE
                    && options.before().filter(it.time()::isAfter).isEmpty())
            .filter(it -> options.cluster().stream().allMatch(it.cluster()::equals))
            .toList();
    List<String> clusters = selected.stream().map(BackupList.Item::cluster).distinct().toList();
    if (clusters.size() > 1) {
      throw ApiException.conflict(
          "the repository has the backups of several clusters, the most recent first: "
              + String.join(", ", clusters),
          "choose one with --cluster");
    }
    return selected;
  }

  /** Returns the shared files first, because the stacks can need them. */
  private List<BackupList.Item> backups(
      List<BackupList.Item> all,
      BackupList.Item own,
      BackupManifest manifest,
      List<String> warnings) {
    ClusterState state = context.state();
    Operations operations = state.ledger().operations();
    if (!operations.running(WorkloadTask.Backup.class).isEmpty()) {
      throw ApiException.conflict(
          "a restore is still running", "to see its operations, run: pcctl operation ls");
    }
    List<BackupList.Item> backups = new ArrayList<>();
    boolean filesFailed =
        operations.unfinished().stream()
            .anyMatch(it ->
                it.task() instanceof WorkloadTask.Backup(BackupAction.Restore files, _)
                    && files.stack().isEmpty());
    // Once services have started, the shared files can be newer than the backup.
    if (!state.spec().isPaused() || filesFailed || state.stacks().isEmpty()) {
      backups.add(own);
    }
    SortedSet<StackName> stacks = new TreeSet<>(manifest.export().stacks());
    all.stream()
        .filter(it -> it.time().isAfter(own.time()))
        .forEach(it -> it.stack().ifPresent(stacks::add));
    for (StackName name : stacks) {
      Optional<StackName> stack = Optional.of(name);
      Optional<BackupList.Item> last =
          all.stream().filter(it -> it.stack().equals(stack)).findFirst();
      if (last.isEmpty()) {
        warnings.add("stack " + name + " has no backup");
      } else if (BackupRecords.targets(state.stacks()).contains(stack)
          && !BackupService.isIncomplete(context, stack)) {
        warnings.add(
            "stack %s exists already; to replace it, run: pcctl backup restore %s"
                .formatted(name, last.get().id()));
      } else {
        backups.add(last.get());
      }
    }
    return backups;
  }

  /** Assigns the nodes that the cluster no longer has to its new nodes in turn. */
  static Map<NodeName, NodeName> replacements(BackupManifest manifest, ClusterSpec spec) {
    Set<NodeName> old = SpecUpdater.parseSpec(manifest.export().clusterYaml()).nodes().keySet();
    List<NodeName> added =
        spec.nodes().keySet().stream().filter(node -> !old.contains(node)).toList();
    List<NodeName> candidates = added.isEmpty() ? List.copyOf(spec.nodes().keySet()) : added;
    Map<NodeName, NodeName> replacements = new TreeMap<>();
    old.stream()
        .filter(node -> !spec.nodes().containsKey(node))
        .forEach(node ->
            replacements.put(node, candidates.get(replacements.size() % candidates.size())));
    return replacements;
  }

  /** Takes everything from the old file that does not describe machines or the LAN. */
  private static ClusterSpec merge(
      ClusterSpec current,
      ClusterSpec old,
      Map<NodeName, NodeName> replacements,
      List<String> warnings) {
    SortedMap<NodeName, NodeSpec> nodes = new TreeMap<>(current.nodes());
    for (NodeSpec before : old.nodes().values()) {
      nodes.computeIfPresent(
          replacements.getOrDefault(before.name(), before.name()),
          (_, node) -> node.withLabels(union(before.labels(), node.labels())));
    }
    SortedMap<NetworkName, NetworkSpec> networks = union(old.networks(), current.networks());
    for (NetworkSpec network : old.networks().values()) {
      if (network instanceof NetworkSpec.Macvlan
          && !current.networks().containsKey(network.name())) {
        networks.remove(network.name());
        warnings.add(
            "macvlan network %s is not restored, because it depends on the LAN; if a stack needs it, add it with pcctl cluster edit, and run this command again"
                .formatted(network.name()));
      }
    }
    SortedMap<VolumeName, VolumeSpec> volumes = new TreeMap<>(current.storage().volumes());
    for (VolumeSpec volume : old.storage().sharedVolumes()) {
      VolumeSpec like = current.storage().defaultVolume().orElse(volume);
      if (volumes.values().stream().noneMatch(it -> it.mount().equals(volume.mount()))) {
        volumes.putIfAbsent(
            volume.name(),
            volume.toBuilder()
                .replicas(like.replicas())
                .arbiter(like.arbiter())
                .nodes(like.nodes())
                .bricks(like.bricks())
                .build());
      }
    }
    old.ingress()
        .vip()
        .filter(_ -> current.ingress().vip().isEmpty())
        .ifPresent(vip ->
            warnings.add(
                "the floating address is not restored; when the original cluster is gone, run: pcctl cluster vip "
                    + vip));
    return current.toBuilder()
        .nodes(nodes)
        .networks(networks)
        .failover(old.failover())
        .storage(current.storage().with(current.storage().driver(), volumes))
        .ingress(
            old.ingress().toBuilder()
                .vip(current.ingress().vip())
                .nodes(replacements.isEmpty() ? old.ingress().nodes() : current.ingress().nodes())
                .build())
        .alerts(old.alerts().or(current::alerts))
        .shares(union(old.sharesOrNone(), current.sharesOrNone()))
        .stacks(union(old.stacks(), current.stacks()))
        .build();
  }

  private static <K, V> SortedMap<K, V> union(SortedMap<K, V> old, SortedMap<K, V> preferred) {
    SortedMap<K, V> all = new TreeMap<>(old);
    all.putAll(preferred);
    return all;
  }

  /** Existing documents stay as they are. */
  private void addDocuments(SortedMap<String, String> saved) throws InterruptedException {
    Map<DocumentName, String> documents = new TreeMap<>();
    saved.forEach((name, text) ->
        documents.compute(
            new DocumentName(name),
            (_, _) ->
                BackupRecords.RESTORED_KINDS.contains(BackupRecords.kind(name)) ? text : null));
    new StackFileWriter(context).store(documents);
  }
}
