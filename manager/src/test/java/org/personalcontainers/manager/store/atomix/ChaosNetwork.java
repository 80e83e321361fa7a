package org.personalcontainers.manager.store.atomix;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;

/** An in-memory network that drops, delays and partitions messages, driven by a seed. */
final class ChaosNetwork implements AutoCloseable {
  /**
   * The quality of the network.
   *
   * @param loss the percentage of requests and responses that are dropped
   * @param delay the maximum delay in milliseconds; delayed messages are reordered
   */
  record Conditions(int loss, int delay) {
    static final Conditions RELIABLE = new Conditions(0, 0);
    static final Conditions LOSSY = new Conditions(5, 30);
  }

  /** A request from one member to another. */
  @SuppressWarnings("ArrayRecordComponent") // The bytes are never compared.
  record Message(MemberId from, MemberId to, String subject, byte[] bytes) {}

  /** One direction of a connection. */
  private record Link(MemberId from, MemberId to) {}

  /** A request to an unreachable member fails after the connect timeout, before its own timeout. */
  private static final long CONNECT_TIMEOUT_MILLIS = TlsRaftTransport.CONNECT_TIMEOUT.toMillis();

  private final ScheduledExecutorService scheduler = Executors.newScheduledThreadPool(2);
  private final Map<MemberId, Endpoint> endpoints = new ConcurrentHashMap<>();
  private final Set<Link> cut = ConcurrentHashMap.newKeySet();
  private final Map<Link, String> droppedSubjects = new ConcurrentHashMap<>();
  private final Random random;
  private volatile Predicate<Message> disconnectAfter = request -> false;
  private volatile Conditions conditions = Conditions.RELIABLE;

  ChaosNetwork(long seed) {
    random = new Random(seed);
  }

  Endpoint endpoint(MemberId member) {
    Endpoint endpoint = new Endpoint(member);
    endpoints.put(member, endpoint);
    return endpoint;
  }

  void setConditions(Conditions newConditions) {
    conditions = newConditions;
  }

  void cut(MemberId from, MemberId to) {
    cut.add(new Link(from, to));
  }

  /** Drops only requests of this type. */
  void cut(MemberId from, MemberId to, RaftRequestType subject) {
    droppedSubjects.put(new Link(from, to), subject.subjectIn("g1"));
  }

  /** Delivers matching requests, but breaks the connection before the response. */
  void disconnectAfter(Predicate<Message> predicate) {
    disconnectAfter = predicate;
  }

  /** Cuts the member off from all others in both directions. */
  void isolate(MemberId member) {
    for (MemberId other : endpoints.keySet()) {
      cut(member, other);
      cut(other, member);
    }
  }

  void heal() {
    droppedSubjects.clear();
    cut.clear();
  }

  /** Heals all links except those of this member, which is isolated first and without a gap. */
  void healAllExcept(MemberId member) {
    isolate(member);
    cut.removeIf(link -> !link.from().equals(member) && !link.to().equals(member));
    droppedSubjects.clear();
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
  }

  private boolean isLost(MemberId from, MemberId to) {
    return cut.contains(new Link(from, to)) || nextRandom(100) < conditions.loss();
  }

  private int nextRandom(int bound) {
    synchronized (random) {
      return bound <= 0 ? 0 : random.nextInt(bound);
    }
  }

  private void schedule(Runnable task) {
    if (!scheduler.isShutdown()) {
      Future<?> ignored =
          scheduler.schedule(task, nextRandom(conditions.delay()), TimeUnit.MILLISECONDS);
    }
  }

  /** The transport of one member. */
  final class Endpoint implements RaftTransport {
    private final MemberId self;
    private volatile Optional<RequestHandler> handler = Optional.empty();
    private volatile Map<MemberId, MemberAddress> known = Map.of();
    private volatile boolean closed;

    private Endpoint(MemberId self) {
      this.self = self;
    }

    @Override
    public void serve(RequestHandler newHandler) {
      handler = Optional.of(newHandler);
    }

    @Override
    public void updateAddresses(Map<MemberId, MemberAddress> addresses) {
      known = Map.copyOf(addresses);
    }

    @Override
    public CompletableFuture<byte[]> request(
        MemberId to, String subject, byte[] request, Duration timeout) {
      if (!known.containsKey(to) || closed) {
        return CompletableFuture.failedFuture(
            new IOException("no address is known for member " + to));
      }
      CompletableFuture<byte[]> response = new CompletableFuture<>();
      boolean arrives =
          !isLost(self, to) && !subject.equals(droppedSubjects.get(new Link(self, to)));
      if (arrives) {
        schedule(() -> deliver(to, subject, request, response));
      }
      long timeoutMillis =
          arrives ? timeout.toMillis() : Math.min(timeout.toMillis(), CONNECT_TIMEOUT_MILLIS);
      return response.orTimeout(timeoutMillis, TimeUnit.MILLISECONDS).copy();
    }

    private void deliver(
        MemberId to, String subject, byte[] request, CompletableFuture<byte[]> response) {
      Optional<Endpoint> target = Optional.ofNullable(endpoints.get(to));
      Optional<RequestHandler> targetHandler = target.flatMap(endpoint -> endpoint.handler);
      if (target.isEmpty() || targetHandler.isEmpty()) {
        response.completeExceptionally(new IOException(to + " is not running"));
        return;
      }
      Message message = new Message(self, to, subject, request);
      CompletableFuture<byte[]> ignored =
          targetHandler
              .get()
              .handle(subject, request)
              .whenComplete(
                  (body, error) -> target.get().deliverResponse(message, response, body, error));
    }

    /**
     * Drops the response of a member that was killed in the meantime, because its disk may not
     * reflect it.
     */
    private void deliverResponse(
        Message message, CompletableFuture<byte[]> response, byte[] body, Throwable error) {
      if (isLost(self, message.from())) {
        return;
      }
      if (closed || disconnectAfter.test(message)) {
        response.completeExceptionally(new IOException("connection reset"));
        return;
      }
      schedule(() -> {
        if (error == null) {
          response.complete(body);
        } else {
          response.completeExceptionally(error);
        }
      });
    }

    @Override
    public void close() {
      closed = true;
      handler = Optional.empty();
      endpoints.remove(self, this);
    }
  }
}
