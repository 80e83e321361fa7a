package org.personalcontainers.manager.server;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.health.HealthReport;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.cluster.join.RevocationList;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceHandler;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceScheduler;
import org.personalcontainers.manager.cluster.maintenance.MaintenanceService;
import org.personalcontainers.manager.cluster.maintenance.ShutdownHandler;
import org.personalcontainers.manager.cluster.membership.HttpManagerClient;
import org.personalcontainers.manager.cluster.membership.RaftMembershipController;
import org.personalcontainers.manager.cluster.peer.ForwardedRequestHandler;
import org.personalcontainers.manager.cluster.peer.PeerService;
import org.personalcontainers.manager.cluster.spec.SpecStackDeployer;
import org.personalcontainers.manager.control.agents.AgentConnector;
import org.personalcontainers.manager.control.agents.AgentSource;
import org.personalcontainers.manager.control.agents.IngressClient;
import org.personalcontainers.manager.control.agents.ReadOnlyObserver;
import org.personalcontainers.manager.control.operation.OperationDriver;
import org.personalcontainers.manager.control.operation.OperationHandler;
import org.personalcontainers.manager.control.planner.Planner;
import org.personalcontainers.manager.control.reconciler.Stopwatch;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.control.state.RaftClusterAccess;
import org.personalcontainers.manager.control.state.ReconcileRecorder;
import org.personalcontainers.manager.monitoring.alerts.AlertController;
import org.personalcontainers.manager.monitoring.doctor.SelfTestHandler;
import org.personalcontainers.manager.monitoring.health.EmptiedBrickRecorder;
import org.personalcontainers.manager.monitoring.health.HealthListener;
import org.personalcontainers.manager.monitoring.health.HealthMonitor;
import org.personalcontainers.manager.monitoring.metrics.ReconcileCounters;
import org.personalcontainers.manager.storage.backup.BackupHandler;
import org.personalcontainers.manager.storage.backup.BackupScheduler;
import org.personalcontainers.manager.storage.data.DataOperationHandler;
import org.personalcontainers.manager.storage.heal.VerificationController;
import org.personalcontainers.manager.store.DocumentStore;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StateSchema;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.VersionedStore;
import org.personalcontainers.manager.store.encryption.EncryptionKeyId;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.manager.store.events.EventWriter;
import org.personalcontainers.manager.workload.certificates.AcmeGateway;
import org.personalcontainers.manager.workload.certificates.CertificateController;
import org.personalcontainers.manager.workload.certificates.DynamicDnsController;
import org.personalcontainers.manager.workload.files.VolumePreparation;
import org.personalcontainers.manager.workload.gate.HealthGateController;
import org.personalcontainers.manager.workload.registry.ImagePullController;
import org.personalcontainers.manager.workload.registry.ImagePullHandler;
import org.personalcontainers.manager.workload.registry.ImageUpdateController;
import org.personalcontainers.manager.workload.registry.PushedImages;
import org.personalcontainers.manager.workload.registry.RegistryController;
import org.personalcontainers.manager.workload.schedule.JobController;
import org.personalcontainers.manager.workload.source.SourceController;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.identity.RevokedKeys;

/** The services that a manager runs once it has a store. */
final class ClusterRuntime implements AutoCloseable {
  private static final Duration POOL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration REGISTRY_INTERVAL = Duration.ofSeconds(2);
  private static final Duration REGISTRY_RETRY_DELAY = Duration.ofSeconds(10);

  private final RaftStoreFactory.OpenStore opened;
  private final VersionedStore store;
  private final ReconcilerRuntime reconciler;
  private final RaftClusterAccess cluster;
  private final RaftMembershipController membership;
  private final PeerService peers;
  private final ReadOnlyObserver observer;
  private final PeriodicTask registryLogins;
  private final List<PeriodicTask> maintenance;
  private final EventWriter eventWriter;
  private final CertificateController certificates;
  private final PeriodicTask healthGate;

  private final HealthMonitor health;
  private final AlertController alerts;

  /**
   * The receivers of events, metrics and log lines.
   *
   * @param metrics forwards to the recorder
   */
  record Observers(
      ReconcileRecorder recorder,
      ReconcileCounters metrics,
      Stopwatch stopwatch,
      EventLog eventLog,
      Consumer<String> log) {}

  /**
   * The connections to other managers and to ACME servers.
   *
   * @param forwardedHandler handles requests that other managers forward
   */
  record Remotes(
      PeerDiscovery peerDiscovery,
      ForwardedRequestHandler forwardedHandler,
      AcmeGateway acme,
      Function<AddressUpdate, AddressUpdate.Result> dns) {}

  ClusterRuntime(
      RaftStoreFactory.OpenStore opened,
      ManagerIdentity identity,
      AgentConnector connector,
      Observers observers,
      Remotes remotes,
      Path quorumAlertsFile) {
    this.opened = opened;
    this.observer = new ReadOnlyObserver(connector, System::nanoTime);
    EventLog eventLog = observers.eventLog();
    this.store =
        new VersionedStore(
            opened.store(),
            StateSchema.CURRENT,
            message -> eventLog.record(EventType.STATE_MIGRATED, EventSubject.CLUSTER, message));
    ReconcileCounters metrics = observers.metrics();
    this.peers =
        PeerService.start(
            identity.node(),
            new PeerService.Dependencies(
                eventLog,
                opened.encryption(),
                observers.recorder()::lastPass,
                remotes.forwardedHandler(),
                PeerDiscovery::join,
                observers.log()),
            () -> remotes.peerDiscovery().config(identity, store.members()));
    store.onChange(peers::wake);
    this.eventWriter = EventWriter.start(eventLog, store, peers::sendEvents, observers.log());
    this.reconciler =
        new ReconcilerRuntime(
            store, connector, metrics.timed(new Planner()::plan), metrics, observers.log());
    reconciler.onDiskRollback((node, message) ->
        eventLog.record(EventType.DISK_ROLLBACK, EventSubject.node(node), message));
    this.cluster = new RaftClusterAccess(store, reconciler::request, observers.recorder(), peers);
    ApiContext context = new ApiContext(cluster, InstantSource.system(), eventLog, connector);
    this.registryLogins =
        startRegistryTask(
            "apply the registry logins", observers, new RegistryController(context)::runPass);
    this.membership =
        RaftMembershipController.start(
            new RaftMembershipController.Services(
                store,
                opened.encryption(),
                opened.group(),
                identity.member(),
                new HttpManagerClient(connector),
                observers.stopwatch(),
                eventLog,
                observers.log()),
            cluster::lastPass);
    this.certificates =
        CertificateController.start(
            store,
            remotes.acme(),
            cluster::change,
            InstantSource.system(),
            cluster::lastPass,
            eventLog,
            observers.log());
    this.healthGate = HealthGateController.start(context, observers.log());

    this.alerts = new AlertController(context, identity.node(), quorumAlertsFile, observers.log());
    this.health = startHealthMonitor(context, identity, connector, observers);
    this.maintenance = startMaintenance(context, identity.node(), remotes, observers);
  }

  private List<PeriodicTask> startMaintenance(
      ApiContext context, NodeName self, Remotes remotes, Observers observers) {
    var service =
        new MaintenanceService(
            context, self, MaintenanceService.FindingSource.of(() -> Optional.of(health)));
    VerificationController verification = new VerificationController(context);
    List<OperationHandler<?>> handlers =
        List.of(
            new BackupHandler(context),
            new ImagePullHandler(context),
            new DataOperationHandler(context),
            new VolumePreparation(context),
            new SelfTestHandler(context),
            new ShutdownHandler(context),
            new MaintenanceHandler(service, store::migrate),
            verification);
    Duration interval = MaintenanceScheduler.INTERVAL;
    return List.of(
        startRegistryTask(
            "update images",
            observers,
            new ImageUpdateController(context, new Random(), service::isQuiet)::runPass),
        PeriodicTask.every(
            interval,
            "schedule maintenance",
            observers.log(),
            new MaintenanceScheduler(service)::runPass),
        PeriodicTask.every(
            POOL_INTERVAL,
            "add networks to the ingress",
            observers.log(),
            () -> SpecStackDeployer.enlargeIngressPool(context)),
        PeriodicTask.every(
            PushedImages.INTERVAL,
            "load pushed images",
            observers.log(),
            new PushedImages(context)::runPass),
        PeriodicTask.every(
            VerificationController.INTERVAL,
            "verify block volumes",
            observers.log(),
            verification::runPass),
        PeriodicTask.every(
            ImagePullController.INTERVAL,
            "pull images for failover",
            observers.log(),
            new ImagePullController(context)::runPass),
        PeriodicTask.every(
            SourceController.INTERVAL,
            "poll Git sources",
            observers.log(),
            sourceController(context, observers)::runPass),
        PeriodicTask.every(
            JobController.INTERVAL,
            "run scheduled jobs",
            observers.log(),
            new JobController(context)::runPass),
        PeriodicTask.every(
            interval,
            "update DNS records",
            observers.log(),
            new DynamicDnsController(context, remotes.dns())::runPass),
        PeriodicTask.every(
            BackupScheduler.INTERVAL,
            "schedule backups",
            observers.log(),
            new BackupScheduler(context)::runPass),
        new OperationDriver(context, handlers, Thread::startVirtualThread, observers.log())
            .start());
  }

  private static SourceController sourceController(ApiContext context, Observers observers) {
    return new SourceController(
        context,
        new ProcessCommandRunner(List.of()),
        SourceController.CACHE,
        Thread::startVirtualThread,
        observers.log());
  }

  /** Each task has its own thread, because a registry can respond slowly. */
  private static PeriodicTask startRegistryTask(
      String action, Observers observers, PeriodicTask.FixedPass pass) {
    return new PeriodicTask(action, REGISTRY_RETRY_DELAY, observers.log())
        .repeat(REGISTRY_INTERVAL, REGISTRY_INTERVAL, pass);
  }

  private HealthMonitor startHealthMonitor(
      ApiContext context, ManagerIdentity identity, AgentConnector connector, Observers observers) {
    cluster.setReadOnlyObserver(this::observeReadOnly);
    cluster.setUnreachableManagers(membership::unreachable);
    HealthMonitor monitor =
        new HealthMonitor(
            context,
            identity.node(),
            node -> AgentSource.of(connector.connect(node), AgentEndpoints.GET_HEALTH),
            IngressClient.of(connector),
            reconciler::wake);
    monitor.addListener(alerts);
    monitor.addListener(
        new LeaderTaskListener(new EmptiedBrickRecorder(context)::record, observers.log()));
    alerts.start();
    monitor.start(observers.log());
    return monitor;
  }

  HealthMonitor health() {
    return health;
  }

  /** Returns the name of the Raft group. */
  String group() {
    return opened.group();
  }

  /**
   * Returns whether the store provably has no documents. Blocks. A store that has not replayed its
   * log also looks empty, so only a leader can tell, after a quorum round.
   */
  boolean isProvenEmpty() {
    DocumentStore store = opened.store();
    return store.role() instanceof RaftRole.Leader(long term)
        && store.confirmLeadership(term) instanceof StoreResult.Committed
        && store.all().isEmpty();
  }

  /** Returns the keys that this manager rejects. */
  RevokedKeys revokedKeys() {
    return RevocationList.of(store.all(), store.members().keySet());
  }

  /**
   * Returns the encryption key that this manager lacks. It needs that key to lead and to read
   * encrypted documents.
   */
  Optional<EncryptionKeyId> missingKey() {
    return opened.encryption().missing();
  }

  /** Returns the nodes whose managers did not respond, with the reasons. */
  SortedMap<NodeName, String> unreachable() {
    return membership.unreachable();
  }

  Optional<SortedMap<NodeName, Observation>> observeReadOnly() {
    return cluster.state().map(state -> observer.observe(state.spec().nodes().values()));
  }

  ClusterAccess cluster() {
    return cluster;
  }

  void wake() {
    reconciler.wake();
  }

  @Override
  public void close() {
    health.close();
    alerts.close();
    healthGate.close();

    certificates.close();
    membership.close();
    registryLogins.close();
    maintenance.forEach(PeriodicTask::close);
    eventWriter.close();
    peers.close();
    opened.store().close();
    reconciler.close();
  }

  /** Runs a task that can block after each health evaluation on the leader, one run at a time. */
  private static final class LeaderTaskListener implements HealthListener {
    private final Semaphore idle = new Semaphore(1);
    private final Task task;
    private final Consumer<String> log;

    /** Must be level-triggered, because a run can be skipped or fail. */
    interface Task {
      void run(HealthReport report) throws InterruptedException;
    }

    LeaderTaskListener(Task task, Consumer<String> log) {
      this.task = task;
      this.log = log;
    }

    @Override
    public void onReport(HealthReport report, boolean leader) {
      if (leader && idle.tryAcquire()) {
        Thread.startVirtualThread(() -> run(report));
      }
    }

    private void run(HealthReport report) {
      try {
        task.run(report);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        log.accept("a storage task failed and will be retried: " + e.getMessage());
      } finally {
        idle.release();
      }
    }
  }
}
