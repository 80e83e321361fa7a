package org.personalcontainers.agent.join;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.personalcontainers.agent.join.JoinCoordinator.PreBootstrapAdmission;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.JoinKey;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.ClusterName;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapReservationRequest;
import org.personalcontainers.transport.join.BootstrapReservationResult;
import org.personalcontainers.transport.join.JoinChallenge;
import org.personalcontainers.transport.join.JoinDecision;
import org.personalcontainers.transport.join.JoinHello;
import org.personalcontainers.transport.join.JoinPoll;
import org.personalcontainers.transport.join.JoinProof;
import org.personalcontainers.transport.join.JoinTranscript;
import org.personalcontainers.transport.join.JoiningNode;
import org.personalcontainers.transport.join.NodePublicKey;
import org.personalcontainers.transport.join.Nonce;

/**
 * Nodes that run the join protocol in memory, over connections that drop messages based on a seed.
 */
final class FakeJoinNetwork implements AutoCloseable {
  static final ClusterName HOME = new ClusterName("home");
  static final JoinKey KEY = JoinKey.of("seventeen bytes!!".getBytes(StandardCharsets.US_ASCII));
  static final Duration POLL_TIMEOUT = Duration.ofMillis(150);

  /** Dropped messages are retried quickly, so only a bug can reach this timeout. */
  private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(60);

  private final Path directory;
  private final Random random;
  private final int lossesPerTen;
  final Map<AgentAddress, Node> nodes = new ConcurrentHashMap<>();

  FakeJoinNetwork(Path directory, long seed, int lossesPerTen) {
    this.directory = directory;
    this.random = new Random(seed);
    this.lossesPerTen = lossesPerTen;
  }

  static AgentAddress contact(String name) {
    return new AgentAddress(name, AgentAddress.AGENT_PORT);
  }

  Node addNode(String name, JoinKey key, String... managers) throws IOException {
    List<AgentAddress> contacts =
        List.of(managers).stream().map(FakeJoinNetwork::contact).collect(Collectors.toList());
    Node node = new Node(name, new JoinFile(HOME, key, contacts));
    nodes.put(contact(name), node);
    return node;
  }

  static NodePublicKey newKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      return NodePublicKey.of(generator.generateKeyPair().getPublic());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private synchronized void maybeDrop(String message) throws IOException {
    if (random.nextInt(10) < lossesPerTen) {
      throw new IOException(message + " was dropped");
    }
  }

  private synchronized TlsChannelBinding exporter() {
    byte[] bytes = new byte[32];
    random.nextBytes(bytes);
    return new TlsChannelBinding(bytes);
  }

  @Override
  public void close() {
    nodes.values().forEach(node -> node.client.close());
  }

  /** One node with its join server and join client. */
  final class Node {
    final NodeName name;
    final NodePublicKey key = newKey();
    final PendingNodes pendingNodes = new PendingNodes(System::nanoTime);
    final MembershipStore membership;
    final JoinServer server;
    final JoinClient client;
    final List<String> messages = new CopyOnWriteArrayList<>();
    private final JoinFile joinFile;
    private final AtomicInteger rateLimited = new AtomicInteger();
    private final AtomicInteger withoutAddress = new AtomicInteger();
    private volatile AdmissionPolicy policy;
    private volatile boolean hasManager;

    Node(String name, JoinFile joinFile) throws IOException {
      this.name = new NodeName(name);
      this.joinFile = joinFile;
      this.membership =
          MembershipStore.load(directory.resolve(name + ".json"), System::nanoTime, admitted -> {});
      Random nodeRandom = new Random(name.hashCode());
      this.policy = new PreBootstrapAdmission(joinFile, pendingNodes, POLL_TIMEOUT);
      this.server = new JoinServer(key, _ -> policy, nodeRandom);
      this.client =
          new JoinClient(
              new Connector(this),
              newAttempt(nodeRandom),
              address -> new JoiningNode(this.name, address, "machine-" + name),
              () -> new JoinBackoff(nodeRandom, Duration.ofMillis(10), Duration.ofMillis(200)),
              messages::add);
    }

    JoinAttempt newAttempt(Random nodeRandom) {
      return newAttempt(new JoinStatusProvider(() -> Optional.of("{}")), nodeRandom);
    }

    JoinAttempt newAttempt(JoinStatusProvider status, Random nodeRandom) {
      return new JoinAttempt(joinFile, key, membership, status, nodeRandom, () -> hasManager);
    }

    /** Makes the node behave like a cluster member whose manager always returns this decision. */
    void alwaysDecide(JoinDecision decision) {
      policy = new FixedDecision(policy, decision);
      hasManager = true;
    }

    /** Rate-limits this many requests before accepting one. */
    void rateLimitFor(int requests) {
      rateLimited.set(requests);
    }

    private void maybeRateLimit() throws JoinRateLimitedException {
      if (rateLimited.getAndUpdate(remaining -> Math.max(0, remaining - 1)) > 0) {
        throw new JoinRateLimitedException(Duration.ofMillis(20));
      }
    }

    /** Makes the node report no address for this many attempts. */
    void withoutAddressFor(int attempts) {
      withoutAddress.set(attempts);
    }

    private Optional<IpAddress> address() {
      return withoutAddress.getAndUpdate(remaining -> Math.max(0, remaining - 1)) > 0
          ? Optional.empty()
          : Optional.of(new IpAddress("192.168.1.11"));
    }

    void startJoining() {
      client.start(joinFile.managers());
    }

    BootstrapReservationResult claim(Node... all) throws InterruptedException {
      SortedMap<NodeName, KeyFingerprint> nodes = new TreeMap<>();
      for (Node each : all) {
        nodes.put(each.name, each.key.fingerprint());
      }
      BootstrapClaim claim =
          new BootstrapClaim(
              HOME,
              name,
              key.fingerprint(),
              Nonce.generate(new Random(name.hashCode())),
              BootstrapClaim.DEFAULT_TTL);
      BootstrapNodeReserver proposer =
          new BootstrapNodeReserver(key.fingerprint(), membership, pendingNodes, CLAIM_TIMEOUT);
      return proposer.claim(new BootstrapReservationRequest(claim, nodes), Optional::empty);
    }

    JoinConnection connect(AgentAddress contact) throws IOException {
      maybeDrop("the connection");
      Node to =
          Optional.ofNullable(nodes.get(contact))
              .orElseThrow(() -> new IOException("connection refused"));
      return new Connection(key, to, exporter());
    }

    List<String> pendingNames() {
      List<String> names = new ArrayList<>();
      pendingNodes.all().forEach(pendingNode -> names.add(pendingNode.node().name().value()));
      names.sort(null);
      return names;
    }
  }

  private record FixedDecision(AdmissionPolicy delegate, JoinDecision decision)
      implements AdmissionPolicy {
    @Override
    public Optional<JoinProof> prove(JoinHello hello, JoinTranscript transcript)
        throws InterruptedException {
      return delegate.prove(hello, transcript);
    }

    @Override
    public JoinDecision decide(JoinPoll poll, JoinTranscript transcript) {
      return decision;
    }
  }

  /** A connection that serializes each message and can drop requests and responses. */
  final class Connection implements JoinConnection {
    private final NodePublicKey from;
    private final Node to;
    private final TlsChannelBinding exporter;

    Connection(NodePublicKey from, Node to, TlsChannelBinding exporter) {
      this.from = from;
      this.to = to;
      this.exporter = exporter;
    }

    @Override
    public NodePublicKey serverKey() {
      return to.key;
    }

    @Override
    public TlsChannelBinding exporter() {
      return exporter;
    }

    @Override
    public JoinChallenge hello(JoinHello hello, Duration limit) throws IOException {
      maybeDrop("a hello");
      to.maybeRateLimit();
      JoinHello received =
          JsonCodec.of(JoinHello.class).read(JsonCodec.of(JoinHello.class).write(hello));
      JoinChallenge challenge =
          uninterrupted(() -> to.server.challenge(received, from, exporter, () -> {}));
      maybeDrop("a challenge");
      return JsonCodec.of(JoinChallenge.class)
          .read(JsonCodec.of(JoinChallenge.class).write(challenge));
    }

    @Override
    public JoinDecision poll(JoinPoll poll, Duration limit) throws IOException {
      maybeDrop("a poll");
      to.maybeRateLimit();
      JoinPoll received =
          JsonCodec.of(JoinPoll.class).read(JsonCodec.of(JoinPoll.class).write(poll));
      JoinDecision decision = uninterrupted(() -> to.server.poll(received, from, exporter));
      maybeDrop("a decision");
      return JsonCodec.of(JoinDecision.class)
          .read(JsonCodec.of(JoinDecision.class).write(decision));
    }

    @Override
    public void close() {}
  }

  private interface Blocking<T> {
    T get() throws InterruptedException;
  }

  private static <T> T uninterrupted(Blocking<T> action) throws IOException {
    try {
      return action.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Connects one node to the others. */
  record Connector(Node from) implements JoinConnector {
    @Override
    public JoinConnection connect(AgentAddress contact) throws IOException {
      return from.connect(contact);
    }

    @Override
    public Optional<IpAddress> localAddress(AgentAddress contact) {
      return from.address();
    }
  }
}
