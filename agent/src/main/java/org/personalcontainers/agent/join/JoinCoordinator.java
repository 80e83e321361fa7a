package org.personalcontainers.agent.join;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.identity.TlsIdentity;
import org.personalcontainers.transport.join.ForwardedJoin;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.JoinCandidate;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinSide;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;

/**
 * Connects the parts of the join protocol on this node: its identity, its membership, the join
 * server and the join client.
 */
public final class JoinCoordinator implements AutoCloseable {
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(25);
  private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(10);

  private final SecureRandom random = new SecureRandom();
  private final Config config;
  private final Optional<JoinFile> joinFile;
  private final TlsIdentity selfSigned;
  private final NodePublicKey ownKey;
  private final MembershipStore membership;
  private final PendingNodes pendingNodes = new PendingNodes(System::nanoTime);
  private final JoinStatusProvider status;
  private final JoinConnector connector;
  private final Optional<JoinClient> joinClient;
  private final ClusterTls selfSignedTls;
  private volatile ClusterTls tls;

  /**
   * The settings and dependencies of the join protocol.
   *
   * @param identity the directory for keys, accessible only to root
   * @param address the address at which other nodes reach this one, or empty to detect it
   * @param manager the socket of this node's manager
   * @param status the encoded node status, or empty if it is not available yet
   * @param revokedKeys the revoked keys, checked at each handshake
   */
  public record Config(
      NodeName name,
      String machine,
      Optional<IpAddress> address,
      Path identity,
      Path manager,
      Supplier<Optional<String>> status,
      Supplier<RevokedKeys> revokedKeys,
      Consumer<String> log) {}

  /**
   * Loads the node's key and membership, creating the key at first start. Does not send join
   * requests yet.
   */
  public static JoinCoordinator open(Config config, Optional<JoinFile> joinFile)
      throws IOException {
    return new JoinCoordinator(config, joinFile);
  }

  private JoinCoordinator(Config config, Optional<JoinFile> joinFile) throws IOException {
    this.config = config;
    this.joinFile = joinFile;
    this.status = new JoinStatusProvider(config.status());
    this.selfSigned = identity();
    this.ownKey = NodePublicKey.of(selfSigned.publicKey());
    this.selfSignedTls = ClusterTls.of(selfSigned);
    this.tls = selfSignedTls;
    this.membership =
        MembershipStore.load(
            config.identity().resolve("membership.json"), System::nanoTime, this::handleAdmitted);
    if (membership.state() instanceof MembershipState.Member(JoinAdmission admission)) {
      resumeMembership(admission);
    }
    if (joinFile.isEmpty() && !(membership.state() instanceof MembershipState.Member)) {
      config
          .log()
          .accept(
              "this node has no valid join.yml with a join key, so it asks no cluster to admit it");
    }
    this.connector = new TlsJoinConnector(() -> selfSignedTls, config.address());
    this.joinClient = joinFile.map(this::createClient);
  }

  /** If the operator removed a damaged key, the node has a new key and must be admitted again. */
  private void resumeMembership(JoinAdmission admission) throws IOException {
    if (matchesOwnKey(CertificatePemCodec.decode(admission.certificate()))) {
      tls = ClusterTls.of(memberIdentity(admission), config.revokedKeys());
      return;
    }
    membership.leave();
    config
        .log()
        .accept(
            "this node's key differs from the one that cluster "
                + admission.cluster()
                + " admitted; requesting to join as a new node; to see how to admit it, run on"
                + " another node: pcctl node ls");
  }

  private boolean matchesOwnKey(X509Certificate certificate) {
    return KeyFingerprint.of(certificate.getPublicKey()).equals(ownKey.fingerprint());
  }

  private TlsIdentity identity() throws IOException {
    Optional<TlsIdentity> stored = TlsIdentity.load(config.identity());
    if (stored.isPresent()) {
      return stored.get();
    }
    TlsIdentity created = TlsIdentity.selfSigned(config.name().value());
    created.store(config.identity());
    return created;
  }

  private JoinClient createClient(JoinFile file) {
    JoinAttempt attempt =
        new JoinAttempt(
            file, ownKey, membership, status, random, () -> Files.exists(config.manager()));
    return new JoinClient(
        connector, attempt, this::joiningNode, () -> new JoinBackoff(random), config.log());
  }

  private JoiningNode joiningNode(IpAddress address) {
    return new JoiningNode(config.name(), address, config.machine());
  }

  private TlsIdentity memberIdentity(JoinAdmission admission) {
    return selfSigned.withCertificate(
        CertificatePemCodec.decode(admission.certificate()),
        CertificatePemCodec.decode(admission.ca()));
  }

  private void handleAdmitted(JoinAdmission admission) {
    tls = ClusterTls.of(memberIdentity(admission), config.revokedKeys());
    config.log().accept("this node joined cluster " + admission.cluster());
  }

  /** Starts sending join requests if this node has a join.yml and is not a member yet. */
  public void start() {
    if (!(membership.state() instanceof MembershipState.Member)) {
      joinClient.ifPresent(this::startClient);
    }
  }

  /** Logs the fingerprint, which the operator compares before admitting the node manually. */
  private void startClient(JoinClient client) {
    config
        .log()
        .accept("requesting to join a cluster; this node's fingerprint is " + ownKey.fingerprint());
    client.start(joinFile.orElseThrow().managers());
  }

  /** Returns the current TLS configuration, which changes when the node is admitted. */
  public ClusterTls tls() {
    return tls;
  }

  public NodePublicKey key() {
    return ownKey;
  }

  public MembershipState membershipState() {
    return membership.state();
  }

  /** Returns the endpoints that unauthenticated clients can call on the agent's port. */
  public JoinEndpoints joinEndpoints() {
    return new JoinEndpoints(new JoinServer(ownKey, this::admissionPolicy, random));
  }

  /** Only a local manager can decide on a request from this node itself. */
  private AdmissionPolicy admissionPolicy(NodePublicKey client) {
    boolean member = membership.state() instanceof MembershipState.Member;
    return member || joinFile.isEmpty() || client.equals(ownKey)
        ? new ForwardingAdmission(() -> BoundedHttpClient.unix(config.manager()))
        : new PreBootstrapAdmission(joinFile.get(), pendingNodes, POLL_TIMEOUT);
  }

  /** Returns the endpoints for the agent's Unix socket. */
  public LocalJoinEndpoints localEndpoints() {
    BootstrapNodeReserver proposer =
        new BootstrapNodeReserver(ownKey.fingerprint(), membership, pendingNodes, CLAIM_TIMEOUT);
    return new LocalJoinEndpoints(
        ownKey.fingerprint(), membership, pendingNodes, proposer, new ThisNode());
  }

  private final class ThisNode implements LocalJoinEndpoints.LocalNode {
    @Override
    public Optional<JoinFile> joinFile() {
      return joinFile;
    }

    @Override
    public JoiningNode joiningNode() {
      return JoinCoordinator.this.joiningNode(
          address().orElseGet(() -> new IpAddress("127.0.0.1")));
    }

    @Override
    public JoinCandidate asCandidate() {
      return new JoinCandidate(joiningNode(), ownKey, Duration.ZERO, status.collect());
    }

    @Override
    public void prefetchStatus() {
      status.prefetch();
    }

    private Optional<IpAddress> address() {
      return new AdvertiseAddressDetector(
              connector, joinFile.map(JoinFile::managers).orElse(List.of()))
          .detect();
    }

    @Override
    public Optional<NodePublicKey> serverKeyAt(AgentAddress contact) {
      return joinClient.flatMap(client -> client.serverKeyAt(contact));
    }

    @Override
    public boolean hasKeyMismatch(AgentAddress contact) {
      return joinClient.filter(client -> client.hasKeyMismatch(contact)).isPresent();
    }

    @Override
    public Optional<String> existingClusterConflict() {
      return joinClient.flatMap(JoinClient::existingClusterConflict);
    }
  }

  @Override
  public void close() {
    joinClient.ifPresent(JoinClient::close);
  }

  /**
   * The admission policy of a cluster member: forwards join requests to the local manager, which
   * has the join keys. If the manager is unavailable, the response reveals nothing and the client
   * tries other servers.
   *
   * @param manager creates a client for each forwarded request
   */
  private record ForwardingAdmission(Supplier<BoundedHttpClient> manager)
      implements AdmissionPolicy {
    private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(35);

    @Override
    public Optional<JoinProof> prove(JoinHello hello, JoinTranscript transcript) {
      var call = AgentEndpoints.FORWARD_JOIN_HELLO.call(new ForwardedJoin.Hello(hello, transcript));
      try (BoundedHttpClient client = manager.get()) {
        return Optional.of(client.send(call, HELLO_TIMEOUT).proof());
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    @Override
    public JoinDecision decide(JoinPoll poll, JoinTranscript transcript) {
      var call = AgentEndpoints.FORWARD_JOIN_POLL.call(new ForwardedJoin(poll, transcript));
      try (BoundedHttpClient client = manager.get()) {
        return client.send(call, POLL_TIMEOUT);
      } catch (IOException e) {
        return new JoinDecision.Rejected(
            "the contacted node has no manager available to handle the join request");
      }
    }
  }

  /**
   * Detects the address at which other nodes reach the bootstrapping node.
   *
   * @param managers the managers listed in join.yml
   */
  record AdvertiseAddressDetector(JoinConnector connector, List<AgentAddress> managers) {
    /** A documentation address (RFC 5737), used to find the default route. */
    private static final AgentAddress DEFAULT_ROUTE_PROBE =
        new AgentAddress("192.0.2.1", AgentAddress.AGENT_PORT);

    private static final Pattern IP_LITERAL = Pattern.compile("[0-9.]+|.*:.*");

    AdvertiseAddressDetector {
      managers = List.copyOf(managers);
    }

    /**
     * Returns empty if the node has no address yet. Without a default route, uses the route to a
     * manager.
     */
    Optional<IpAddress> detect() {
      return listedInJoinFile()
          .or(() -> connector.localAddress(DEFAULT_ROUTE_PROBE))
          .or(() -> managers.stream().flatMap(this::sourceAddressFor).findFirst());
    }

    /**
     * Prefers a local address that join.yml lists, in case the node has several networks. Skips
     * host names, because resolving them can take seconds.
     */
    private Optional<IpAddress> listedInJoinFile() {
      return managers.stream()
          .filter(manager -> IP_LITERAL.matcher(manager.host()).matches())
          .flatMap(manager ->
              sourceAddressFor(manager).filter(local -> local.value().equals(manager.host())))
          .findFirst();
    }

    private Stream<IpAddress> sourceAddressFor(AgentAddress manager) {
      return connector.localAddress(manager).stream()
          .filter(local -> !InetAddress.ofLiteral(local.value()).isLoopbackAddress());
    }
  }

  /**
   * The admission policy before a cluster exists: nodes with the same join.yml become pending, and
   * none is admitted.
   */
  record PreBootstrapAdmission(JoinFile joinFile, PendingNodes pendingNodes, Duration pollTimeout)
      implements AdmissionPolicy {
    @Override
    public Optional<JoinProof> prove(JoinHello hello, JoinTranscript transcript) {
      JoinProof proof = transcript.proof(joinFile.key(), JoinSide.SERVER);
      return matchesJoinFile(hello) ? Optional.of(proof) : Optional.empty();
    }

    private boolean matchesJoinFile(JoinHello hello) {
      return hello.key().equals(joinFile.key().id()) && hello.cluster().equals(joinFile.cluster());
    }

    /** Never reports what was wrong, so that a client without the key learns nothing. */
    @Override
    public JoinDecision decide(JoinPoll poll, JoinTranscript transcript)
        throws InterruptedException {
      JoinProof expected = transcript.proof(joinFile.key(), JoinSide.CLIENT);
      return matchesJoinFile(poll.hello()) && expected.equals(poll.proof())
          ? pendingNodes.poll(transcript.clientKey(), poll, pollTimeout)
          : JoinServer.INVALID_PROOF;
    }
  }

  /**
   * The only endpoints that unauthenticated clients can call. Requests are parsed strictly, and
   * concurrency is limited to protect small machines.
   */
  public static final class JoinEndpoints {
    /** Each hello request costs an HMAC computation. */
    private static final int MAX_CONCURRENT_HELLOS = 8;

    private final JoinServer server;
    private final Semaphore helloPermits = new Semaphore(MAX_CONCURRENT_HELLOS);

    JoinEndpoints(JoinServer server) {
      this.server = server;
    }

    public List<AgentRoute> routes() {
      return List.of(
          route(AgentEndpoints.JOIN_HELLO, this::hello),
          route(AgentEndpoints.JOIN_POLL, this::poll));
    }

    private interface JoinHandler<R> {
      R handle(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
          throws IOException, InterruptedException;
    }

    private static <R> AgentRoute route(ApiEndpoint<?, R> endpoint, JoinHandler<R> handler) {
      return AgentRoute.of(
          endpoint,
          request -> {
            if (!(request.peer() instanceof RemotePeer.Unauthenticated client)) {
              throw new AgentErrorException(
                  ErrorCode.FORBIDDEN,
                  "only nodes without a cluster certificate can send join requests");
            }
            NodePublicKey key =
                NodePublicKey.fromPeer(client.key())
                    .orElseThrow(
                        () -> new IllegalArgumentException("expected a node key on curve P-256"));
            return handler.handle(request, key, client.exporter());
          });
    }

    private JoinChallenge hello(
        ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
        throws IOException, InterruptedException {
      if (!helloPermits.tryAcquire()) {
        throw new IOException("too many concurrent join requests; try again");
      }
      try {
        JoinHello hello = request.body(AgentEndpoints.JOIN_HELLO);
        Runnable onUnknownKey =
            () -> logRefusal(request, hello, "cannot verify its join key or cluster name");
        return server.challenge(hello, key, exporter, onUnknownKey);
      } finally {
        helloPermits.release();
      }
    }

    private JoinDecision poll(ServerRequest request, NodePublicKey key, TlsChannelBinding exporter)
        throws InterruptedException {
      JoinPoll poll = request.body(AgentEndpoints.JOIN_POLL);
      JoinDecision decision = server.poll(poll, key, exporter);
      if (decision instanceof JoinDecision.Rejected rejected) {
        logRefusal(request, poll.hello(), rejected.reason());
      }
      return decision;
    }

    private static void logRefusal(ServerRequest request, JoinHello hello, String reason) {
      RefusalLog.PROCESS.record(
          RefusalLog.Reason.JOIN,
          request.origin().map(InetAddress::getHostAddress).orElse("this node"),
          "node " + hello.node().name() + ": " + reason);
    }
  }
}
