package org.personalcontainers.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.personalcontainers.agent.ingress.SwarmMemberReader;
import org.personalcontainers.agent.join.JoinCoordinator;
import org.personalcontainers.agent.join.JoinFileLoader;
import org.personalcontainers.agent.join.LocalJoinEndpoints;
import org.personalcontainers.agent.join.MembershipState;
import org.personalcontainers.agent.join.MembershipStore;
import org.personalcontainers.agent.status.StatusPoller;
import org.personalcontainers.agent.status.StatusSnapshot;
import org.personalcontainers.core.api.cluster.BootstrapMessages;
import org.personalcontainers.core.doctor.HostFacts;
import org.personalcontainers.core.json.AgentMessageCodec;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.process.PeriodicTask;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.status.CachedFact;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.http.RateLimitFilter;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinAdmission;

/**
 * Joins this node to a cluster using the current join.yml. The file can be created or corrected
 * long after the agent has started.
 */
final class JoinService implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration OBSERVE_TIMEOUT = Duration.ofSeconds(15);

  /** A bootstrap requests the status several times within a few seconds. */
  private static final Duration HOST_FACTS_TTL = Duration.ofSeconds(2);

  private final AgentPaths paths;
  private final NodeName node;
  private final StatusPoller poller;
  private final CachedFact<HostFacts> hostFacts;
  private final Supplier<RevokedKeys> revokedKeys;
  private final ManagerUnit manager;
  private final Consumer<String> log;
  private final Runnable restart;
  private final RateLimitFilter rateLimiter = new RateLimitFilter(System::nanoTime, Thread::sleep);
  private volatile JoinSession session;

  /** The join process for one version of join.yml, or for none, and its HTTP routes. */
  private record JoinSession(
      JoinFileLoader.Result joinFile,
      JoinCoordinator coordinator,
      List<AgentRoute> publicRoutes,
      LocalJoinEndpoints local) {}

  /**
   * Creates the service.
   *
   * @param revokedKeys the revoked keys
   * @param restart restarts the agent process
   */
  JoinService(
      AgentPaths paths,
      NodeName node,
      StatusPoller poller,
      Supplier<HostFacts> hostFacts,
      Supplier<RevokedKeys> revokedKeys,
      ManagerUnit manager,
      Consumer<String> log,
      Runnable restart)
      throws IOException {
    this.paths = paths;
    this.node = node;
    this.poller = poller;
    this.hostFacts =
        new CachedFact<>(HOST_FACTS_TTL, System::nanoTime, () -> Fact.known(hostFacts.get()));
    this.revokedKeys = revokedKeys;
    this.manager = manager;
    this.log = log;
    this.restart = restart;
    new ClonedDiskCheck(paths, log).resetKeyIfCloned();
    this.session = openSession(paths.joinFileLoader().load());
  }

  private JoinSession openSession(JoinFileLoader.Result joinFile) throws IOException {
    JoinCoordinator.Config config =
        new JoinCoordinator.Config(
            node,
            machineId(),
            Optional.empty(),
            paths.identity(),
            paths.managerSocket(),
            this::observationJson,
            revokedKeys,
            log);
    JoinCoordinator coordinator = JoinCoordinator.open(config, validFile(joinFile));
    return new JoinSession(
        joinFile, coordinator, coordinator.joinEndpoints().routes(), coordinator.localEndpoints());
  }

  /**
   * The swarm managers are also the cluster's managers, and every swarm node knows their addresses.
   */
  List<IpAddress> swarmManagers() {
    Set<IpAddress> addresses =
        SwarmMemberReader.of(paths.dockerSocket()).managers().ifKnown().orElse(Set.of());
    return addresses.stream().sorted().toList();
  }

  private Optional<JoinFile> validFile(JoinFileLoader.Result joinFile) {
    return switch (joinFile) {
      case JoinFileLoader.Result.Valid(var file) -> Optional.of(file);
      case JoinFileLoader.Result.Absent none -> Optional.empty();
      case JoinFileLoader.Result.Invalid(var problems) -> {
        problems.forEach(problem -> log.accept(problem.toString()));
        yield Optional.empty();
      }
    };
  }

  private String machineId() throws IOException {
    return Files.exists(paths.machineId())
        ? Files.readString(paths.machineId(), StandardCharsets.US_ASCII).strip()
        : node.value();
  }

  /** Returns this node's status, for the plan preview and the checks before a bootstrap. */
  private Optional<String> observationJson() {
    CompletableFuture<Fact<HostFacts>> facts =
        CompletableFuture.supplyAsync(hostFacts, Thread::startVirtualThread)
            .exceptionally(error -> Fact.unknown(error.toString()));
    try {
      return poller
          .fresh(Duration.ZERO, OBSERVE_TIMEOUT)
          .map(StatusSnapshot::observation)
          .map(JoinService::toJson)
          .map(json -> facts.join().ifKnown().map(known -> known.attachTo(json)).orElse(json));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static String toJson(Observation observation) {
    return new String(AgentMessageCodec.write(observation), StandardCharsets.UTF_8);
  }

  /** Returns the node's current TLS configuration. */
  ClusterTls tls() {
    return session.coordinator().tls();
  }

  /**
   * Sends join requests, and watches for a changed join.yml or host name, until this node is a
   * cluster member.
   */
  void start() {
    session.coordinator().start();
    PeriodicTask task = new PeriodicTask("watch join.yml", POLL_INTERVAL, log);
    task.repeat(
        POLL_INTERVAL,
        POLL_INTERVAL,
        () -> {
          if (isMember()) {
            task.stop();
          } else if (isRenamed()) {
            log.accept("the host name has changed; restarting the agent");
            task.stop();
            restart.run();
          } else {
            reloadJoinFile();
          }
        });
  }

  boolean isMember() {
    return admittedName().filter(node::equals).isPresent();
  }

  /** Returns the name under which this node was admitted. */
  private Optional<NodeName> admittedName() {
    return session.coordinator().membershipState()
            instanceof MembershipState.Member(JoinAdmission admission)
        ? Optional.of(admission.name())
        : Optional.empty();
  }

  /**
   * Freshly installed machines often share a host name until the operator renames them. A member
   * can also boot before its host name is set.
   */
  private boolean isRenamed() {
    try {
      NodeName current = paths.readNodeName();
      return !current.equals(node)
          && admittedName().filter(name -> !name.equals(current)).isEmpty();
    } catch (IOException | InvalidValueException e) {
      return false; // An invalid host name is reported at the next start.
    }
  }

  private synchronized void reloadJoinFile() {
    if (admittedName().isPresent()) {
      return;
    }
    try {
      JoinFileLoader.Result current = paths.joinFileLoader().load();
      if (!current.equals(session.joinFile())) {
        JoinSession previous = session;
        previous.coordinator().close();
        session = openSession(current);
        session.coordinator().start();
      }
    } catch (IOException e) {
      log.accept("cannot read join.yml: " + e.getMessage());
    }
  }

  /**
   * Returns the handler for the TLS port. Unauthenticated clients can only send join requests, and
   * they are rate limited.
   */
  RequestHandler tlsHandler(RequestHandler memberHandler) {
    return rateLimiter.wrap(request ->
        request.peer() instanceof RemotePeer.Unauthenticated
            ? AgentRoute.dispatch(session.publicRoutes(), memberHandler).handle(request)
            : memberHandler.handle(request));
  }

  /**
   * Reloads join.yml first, because an operator who has just written it runs the next command
   * immediately.
   */
  BootstrapMessages.Candidates joinRequests() {
    reloadJoinFile();
    return local().joinRequests(this::swarmManagers);
  }

  BootstrapReservationResult claim(BootstrapReservationRequest request)
      throws InterruptedException {
    return local()
        .claim(
            request,
            () -> manager.enableAndStart().map(error -> error.message() + "; " + error.remedy()));
  }

  LocalJoinEndpoints local() {
    return session.local();
  }

  @Override
  public void close() {
    session.coordinator().close();
  }

  /**
   * Detects a cloned system disk by the machine's hardware ID. Users often prepare one disk and
   * copy it for all machines, including the first machine's key. Two machines with the same key
   * would count as one node.
   */
  record ClonedDiskCheck(AgentPaths paths, Consumer<String> log) {
    /** A Raspberry Pi has the first file. A PC and most virtual machines have the second. */
    private static final List<String> HARDWARE_ID_FILES =
        List.of("proc/device-tree/serial-number", "sys/class/dmi/id/product_uuid");

    /**
     * Deletes the node key if the disk comes from another machine. Must run before the key is read.
     * A cluster member keeps its key, so that its disk can move to new hardware.
     */
    void resetKeyIfCloned() throws IOException {
      Optional<String> current = readHardwareId();
      if (current.isEmpty() || isMember()) {
        return;
      }
      DurableFile idFile = new DurableFile(paths.identity().resolve("board"));
      Optional<String> previous = idFile.read().map(ClonedDiskCheck::printable);
      if (previous.isPresent() && !previous.equals(current)) {
        new DurableFile(TlsIdentity.file(paths.identity())).remove();
        log.accept("this disk was copied from another machine; generating a new key for this node");
      }
      if (!previous.equals(current)) {
        idFile.write(current.get().getBytes(StandardCharsets.US_ASCII));
      }
    }

    private Optional<String> readHardwareId() throws IOException {
      for (String file : HARDWARE_ID_FILES) {
        Path path = paths.root().resolve(file);
        if (Files.isReadable(path)) {
          return Optional.of(printable(Files.readAllBytes(path)));
        }
      }
      return Optional.empty();
    }

    private static String printable(byte[] bytes) {
      return new String(bytes, StandardCharsets.US_ASCII).replaceAll("[^!-~]", "");
    }

    private boolean isMember() throws IOException {
      return MembershipStore.load(paths.membership(), System::nanoTime, admission -> {}).state()
          instanceof MembershipState.Member;
    }
  }
}
