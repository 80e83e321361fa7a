package org.personalcontainers.manager.cluster.peer.jgroups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.SortedCopies;

/** A peer group over a JGroups channel. */
public final class JGroupsPeerGroup implements PeerGroup {
  private static final String NAME = "personal-containers";

  /** Silenced because JGroups logs a stack trace for every unauthenticated connection. */
  private static final Logger JGROUPS_LOGGER = Logger.getLogger("org.jgroups");

  private static final String NODE_KEY = "node";
  private static final int MAX_CONCURRENT_REQUESTS = 16;

  private final JChannel channel;
  private final PeerListener listener;
  private final PendingPeerRequests pendingRequests = new PendingPeerRequests();
  private final Semaphore requestPermits = new Semaphore(MAX_CONCURRENT_REQUESTS);
  private volatile SortedMap<NodeName, Address> members = new TreeMap<>();

  static {
    JGROUPS_LOGGER.setLevel(Level.SEVERE);
  }

  private JGroupsPeerGroup(JChannel channel, PeerListener listener) {
    this.channel = channel;
    this.listener = listener;
  }

  /**
   * Joins the running managers, or starts a group alone. Blocks for at most a few seconds.
   *
   * @param tls its trust manager must accept only managers of this cluster
   */
  public static JGroupsPeerGroup join(
      NodeName self,
      PeerAddress own,
      Collection<PeerAddress> others,
      SSLContext tls,
      PeerListener listener)
      throws IOException {
    JGroupsPeerGroup group = new JGroupsPeerGroup(createChannel(self, own, others, tls), listener);
    group.connect();
    return group;
  }

  private static JChannel createChannel(
      NodeName self, PeerAddress own, Collection<PeerAddress> others, SSLContext tls)
      throws IOException {
    try {
      return new JChannel(JGroupsProtocolStack.create(own, others, tls).toArray(new Protocol[0]))
          .name(self.toString())
          .addAddressGenerator(() -> address(self))
          .setDiscardOwnMessages(true);
    } catch (Exception e) {
      throw new IOException(
          "cannot set up communication with the other managers on port %d: %s"
              .formatted(own.port(), Objects.requireNonNullElse(e.getMessage(), e.toString())),
          e);
    }
  }

  private void connect() throws IOException {
    channel.setReceiver(new ChannelReceiver());
    try {
      channel.connect(NAME);
    } catch (Exception e) {
      channel.close();
      throw new IOException("cannot connect to the other managers: " + e.getMessage(), e);
    }
  }

  @Override
  public SortedSet<NodeName> members() {
    return SortedCopies.copy(new TreeSet<>(members.keySet()));
  }

  @Override
  public byte[] request(NodeName member, byte[] request, Duration timeout) throws IOException {
    checkSize(request);
    Address address = members.get(member);
    if (address == null) {
      String names =
          members.keySet().stream().map(NodeName::value).collect(Collectors.joining(", "));
      throw new PeerRequestRejectedException(
          "the manager on " + member + " is not in the peer group (members: " + names + ")");
    }
    return pendingRequests.request(
        member, timeout, id -> send(address, new PeerFrame(PeerFrame.Kind.REQUEST, id, request)));
  }

  @Override
  public void broadcast(byte[] message) throws IOException {
    checkSize(message);
    sendToAll(new PeerFrame(PeerFrame.Kind.BROADCAST, 0, message));
  }

  private static void checkSize(byte[] payload) throws IOException {
    if (payload.length > MAX_MESSAGE_BYTES) {
      throw new IOException(
          "a message of " + payload.length + " bytes is too large for the peer group");
    }
  }

  private void sendToAll(PeerFrame frame) throws IOException {
    post(new BytesMessage().setArray(frame.encode()));
  }

  private void send(Address to, PeerFrame frame) throws IOException {
    post(new BytesMessage(to).setArray(frame.encode()));
  }

  private void post(Message message) throws IOException {
    try {
      channel.send(message);
    } catch (Exception e) {
      throw new IOException("cannot send a message to the other managers: " + e.getMessage(), e);
    }
  }

  @Override
  public void updatePeers(Collection<PeerAddress> addresses) {
    TCPPING discovery = channel.getProtocolStack().findProtocol(TCPPING.class);
    discovery.setInitialHosts2(JGroupsProtocolStack.addresses(addresses));
  }

  @Override
  public void close() {
    channel.close();
  }

  /** Receives views and messages from the channel. */
  private final class ChannelReceiver implements Receiver {
    @Override
    public void viewAccepted(View view) {
      SortedMap<NodeName, Address> previous = members;
      TreeMap<NodeName, Address> current = new TreeMap<>();
      view.getMembers()
          .forEach(address -> nodeName(address).ifPresent(n -> current.put(n, address)));
      members = current;
      previous.keySet().stream()
          .filter(name -> !current.containsKey(name))
          .forEach(pendingRequests::onMemberLeft);
      listener.onView(SortedCopies.copy(new TreeSet<>(current.keySet())));
    }

    @Override
    public void receive(Message message) {
      if (message instanceof BytesMessage bytes && bytes.hasArray()) {
        nodeName(message.getSrc())
            .ifPresent(from ->
                PeerFrame.decode(bytes.getArray(), bytes.getOffset(), bytes.getLength())
                    .ifPresent(frame -> handleFrame(from, message.getSrc(), frame)));
      }
    }
  }

  private void handleFrame(NodeName from, Address address, PeerFrame frame) {
    switch (frame.kind()) {
      case REQUEST -> respond(from, address, frame);
      case RESPONSE -> pendingRequests.complete(from, frame.id(), frame.payload());
      case REJECTED -> pendingRequests.reject(from, frame.id());
      case BROADCAST -> listener.onBroadcast(from, frame.payload());
    }
  }

  /**
   * Rejects the request if too many are in progress. Responds on a separate thread, because sending
   * can block.
   */
  private void respond(NodeName from, Address address, PeerFrame request) {
    boolean accepted = requestPermits.tryAcquire();
    Thread.startVirtualThread(() -> {
      try {
        send(address, accepted ? responseTo(from, request) : rejectionOf(request));
      } catch (IOException e) {
        // The requester or this manager has left the group, so the response cannot be
        // delivered.
      } finally {
        if (accepted) {
          requestPermits.release();
        }
      }
    });
  }

  private PeerFrame responseTo(NodeName from, PeerFrame request) throws IOException {
    byte[] payload = listener.onRequest(from, request.payload());
    checkSize(payload);
    return new PeerFrame(PeerFrame.Kind.RESPONSE, request.id(), payload);
  }

  private static PeerFrame rejectionOf(PeerFrame request) {
    return new PeerFrame(PeerFrame.Kind.REJECTED, request.id(), new byte[0]);
  }

  /** Embeds the node name in the address, so that each member of a view can be identified. */
  private static Address address(NodeName self) {
    return ExtendedUUID.randomUUID(self.toString()).put(NODE_KEY, self.toString().getBytes(UTF_8));
  }

  private static Optional<NodeName> nodeName(Address address) {
    byte[] name = address instanceof ExtendedUUID extended ? extended.get(NODE_KEY) : null;
    try {
      return Optional.ofNullable(name).map(bytes -> new NodeName(new String(bytes, UTF_8)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** A bounded set of requests that wait for a response. */
  static final class PendingPeerRequests {
    private static final int MAX_PENDING = 256;

    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, Pending> pending = new ConcurrentHashMap<>();

    /** A pending request. Only its recipient can respond. */
    private record Pending(NodeName recipient, CompletableFuture<byte[]> response) {}

    /** Sends a request with the given ID. */
    @FunctionalInterface
    interface Sender {
      void send(long id) throws IOException;
    }

    byte[] request(NodeName member, Duration timeout, Sender sender) throws IOException {
      if (pending.size() >= MAX_PENDING) {
        throw new PeerRequestRejectedException(
            "too many pending requests to other managers (limit " + MAX_PENDING + ")");
      }
      long id = lastId.incrementAndGet();
      CompletableFuture<byte[]> response = new CompletableFuture<>();
      pending.put(id, new Pending(member, response));
      try {
        sender.send(id);
        return await(member, response, timeout);
      } finally {
        pending.remove(id);
      }
    }

    private static byte[] await(
        NodeName member, CompletableFuture<byte[]> response, Duration timeout) throws IOException {
      try {
        return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        throw new IOException(
            "the manager on " + member + " did not respond within " + timeout.toMillis() + " ms",
            e);
      } catch (ExecutionException e) {
        if (e.getCause() instanceof PeerRequestRejectedException rejected) {
          throw rejected;
        }
        throw new IOException("the manager on " + member + " disconnected before it responded", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while waiting for the manager on " + member, e);
      }
    }

    void complete(NodeName from, long id, byte[] payload) {
      Pending request = pending.get(id);
      if (request != null && request.recipient().equals(from)) {
        request.response().complete(payload);
      }
    }

    void reject(NodeName from, long id) {
      Pending request = pending.get(id);
      if (request != null && request.recipient().equals(from)) {
        request
            .response()
            .completeExceptionally(
                new PeerRequestRejectedException(
                    "the manager on " + from + " is handling too many requests"));
      }
    }

    /** Fails all requests to a member that has left. */
    void onMemberLeft(NodeName member) {
      for (var request : pending.values()) {
        if (request.recipient().equals(member)) {
          request.response().completeExceptionally(new IOException("the member left the view"));
        }
      }
    }
  }

  /**
   * A message in the peer group: a kind, a request ID and a payload. It is never a serialized Java
   * object, which rules out deserialization attacks.
   */
  static final class PeerFrame {
    private static final int HEADER_BYTES = 1 + Long.BYTES;

    private final Kind kind;
    private final long id;
    private final byte[] payload;

    PeerFrame(Kind kind, long id, byte[] payload) {
      this.kind = kind;
      this.id = id;
      this.payload = payload.clone();
    }

    enum Kind {
      REQUEST('?'),
      RESPONSE('!'),
      /** Sent instead of a response if too many requests are in progress. */
      REJECTED('-'),
      BROADCAST('.');

      private final byte code;

      Kind(char code) {
        this.code = (byte) code;
      }

      private static Optional<Kind> of(byte code) {
        for (Kind kind : values()) {
          if (kind.code == code) {
            return Optional.of(kind);
          }
        }
        return Optional.empty();
      }
    }

    Kind kind() {
      return kind;
    }

    long id() {
      return id;
    }

    byte[] payload() {
      return payload.clone();
    }

    byte[] encode() {
      return ByteBuffer.allocate(HEADER_BYTES + payload.length)
          .put(kind.code)
          .putLong(id)
          .put(payload)
          .array();
    }

    /** Returns empty if the frame is malformed or too large. */
    static Optional<PeerFrame> decode(byte[] bytes, int offset, int length) {
      if (length < HEADER_BYTES || length > HEADER_BYTES + PeerGroup.MAX_MESSAGE_BYTES) {
        return Optional.empty();
      }
      ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
      return Kind.of(buffer.get())
          .map(kind -> new PeerFrame(kind, buffer.getLong(), remainingBytes(buffer)));
    }

    private static byte[] remainingBytes(ByteBuffer buffer) {
      byte[] payload = new byte[buffer.remaining()];
      buffer.get(payload);
      return payload;
    }
  }
}
