package org.personalcontainers.core.compose;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ingress.IngressNetworks;
import org.personalcontainers.core.value.SortedCopies;

/** The desired state of a stack. */
public sealed interface DesiredStack {
  /**
   * The stack should run as last deployed.
   *
   * @param content the hash of the whole stack, which identifies the stored file
   * @param services the content hash of each service
   * @param since the swarm's version index at deployment; a later rollback by swarm concerns this
   *     deployment
   * @param settings the hash of its settings in cluster.yml at deployment, if it had any
   * @param lastGoodRevision the last earlier revision that is known to have run; it is retained
   *     even if this one fails
   * @param gate empty if an earlier version made the deployment, which counts as passed
   * @param earlierUpdates the start times of the updates that swarm had begun before this
   *     deployment; empty if there were none
   * @param blockVolumes empty if the stack has none
   * @param dependencies what each service waits for; empty if all start at once
   * @param hostAccess the devices and LAN addresses of the services; empty if there are none
   * @param ingressNetwork its number in the pool of {@link IngressNetworks}; an ingress stack has
   *     all networks up to it
   */
  record Running(
      ContentHash content,
      SortedMap<ServiceName, ContentHash> services,
      long since,
      Optional<ContentHash> settings,
      Optional<Integer> lastGoodRevision,
      Optional<HealthGate> gate,
      Optional<List<Instant>> earlierUpdates,
      Optional<List<BlockVolumeGroup>> blockVolumes,
      Optional<SortedMap<ServiceName, List<ServiceDependency>>> dependencies,
      Optional<SortedMap<ServiceName, HostAccess>> hostAccess,
      Optional<Integer> ingressNetwork)
      implements DesiredStack {
    public Running {
      services = SortedCopies.copy(services);
      blockVolumes = blockVolumes.filter(groups -> !groups.isEmpty()).map(List::copyOf);
      dependencies = dependencies.filter(all -> !all.isEmpty()).map(SortedCopies::copy);
      hostAccess = hostAccess.filter(all -> !all.isEmpty()).map(SortedCopies::copy);
    }

    /** For a stack without settings in cluster.yml and without an earlier revision. */
    public Running(ContentHash content, SortedMap<ServiceName, ContentHash> services, long since) {
      this(
          content,
          services,
          since,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }

    public Running withSettings(Optional<ContentHash> newSettings) {
      return new Running(
          content,
          services,
          since,
          newSettings,
          lastGoodRevision,
          gate,
          earlierUpdates,
          blockVolumes,
          dependencies,
          hostAccess,
          ingressNetwork);
    }

    public Running withLastGoodRevision(Optional<Integer> revision) {
      return new Running(
          content,
          services,
          since,
          settings,
          revision,
          gate,
          earlierUpdates,
          blockVolumes,
          dependencies,
          hostAccess,
          ingressNetwork);
    }

    public Running withBlockVolumes(List<BlockVolumeGroup> groups) {
      return new Running(
          content,
          services,
          since,
          settings,
          lastGoodRevision,
          gate,
          earlierUpdates,
          Optional.of(groups),
          dependencies,
          hostAccess,
          ingressNetwork);
    }

    public Running withDependencies(SortedMap<ServiceName, List<ServiceDependency>> all) {
      return new Running(
          content,
          services,
          since,
          settings,
          lastGoodRevision,
          gate,
          earlierUpdates,
          blockVolumes,
          Optional.of(all),
          hostAccess,
          ingressNetwork);
    }

    public Running withHostAccess(SortedMap<ServiceName, HostAccess> all) {
      return new Running(
          content,
          services,
          since,
          settings,
          lastGoodRevision,
          gate,
          earlierUpdates,
          blockVolumes,
          dependencies,
          Optional.of(all),
          ingressNetwork);
    }

    public Running withIngressNetwork(Optional<Integer> number) {
      return new Running(
          content,
          services,
          since,
          settings,
          lastGoodRevision,
          gate,
          earlierUpdates,
          blockVolumes,
          dependencies,
          hostAccess,
          number);
    }

    public List<ServiceDependency> dependenciesOf(ServiceName service) {
      return dependencies.map(all -> all.get(service)).orElse(List.of());
    }

    public List<BlockVolumeGroup> blockVolumeGroups() {
      return blockVolumes.orElse(List.of());
    }

    public Running withGate(HealthGate newGate) {
      return new Running(
          content,
          services,
          since,
          settings,
          lastGoodRevision,
          Optional.of(newGate),
          earlierUpdates,
          blockVolumes,
          dependencies,
          hostAccess,
          ingressNetwork);
    }

    /** Records the state of the stack before this deployment. */
    public Running after(long version, List<Instant> updates) {
      return new Running(
          content,
          services,
          version,
          settings,
          lastGoodRevision,
          gate,
          Optional.of(List.copyOf(updates)).filter(list -> !list.isEmpty()),
          blockVolumes,
          dependencies,
          hostAccess,
          ingressNetwork);
    }

    public boolean hasPassed() {
      return gate.filter(found -> found.status() != HealthGate.Status.PASSED).isEmpty();
    }

    /** Returns the automatic rollback that restored this revision. */
    public Optional<HealthGate.Rollback> rollback() {
      return gate.flatMap(HealthGate::rollback);
    }
  }

  /**
   * The stack is stopped. Its volumes and revisions are retained.
   *
   * @param content the hash of the revision to run when the stack is started
   * @param settings the hash of its settings in cluster.yml at deployment, if it had any
   * @param partialData present from when a restore begins to write until one has succeeded
   * @param pendingImport present until an import has copied all data and stopped its source
   */
  record Stopped(
      ContentHash content,
      Optional<ContentHash> settings,
      Optional<PartialData> partialData,
      Optional<PendingImport> pendingImport)
      implements DesiredStack {
    public Stopped(
        ContentHash content, Optional<ContentHash> settings, Optional<PartialData> partialData) {
      this(content, settings, partialData, Optional.empty());
    }

    public Stopped(ContentHash content, Optional<ContentHash> settings) {
      this(content, settings, Optional.empty());
    }
  }

  /**
   * A restore that has not completed the data of a stack.
   *
   * @param operation its ID
   * @param mounts the mounts to which it writes
   */
  record PartialData(String operation, List<String> mounts) {
    public PartialData {
      mounts = List.copyOf(mounts);
    }
  }

  /** An operator has removed the stack. */
  record Removed() implements DesiredStack {}
}
