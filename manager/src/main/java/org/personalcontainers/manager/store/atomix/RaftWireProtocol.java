package org.personalcontainers.manager.store.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.raft.partition.impl.RaftNamespaces;
import io.atomix.raft.protocol.AppendRequest;
import io.atomix.raft.protocol.AppendResponse;
import io.atomix.raft.protocol.ConfigureRequest;
import io.atomix.raft.protocol.ConfigureResponse;
import io.atomix.raft.protocol.InstallRequest;
import io.atomix.raft.protocol.InstallResponse;
import io.atomix.raft.protocol.JoinRequest;
import io.atomix.raft.protocol.JoinResponse;
import io.atomix.raft.protocol.LeaveRequest;
import io.atomix.raft.protocol.LeaveResponse;
import io.atomix.raft.protocol.PollRequest;
import io.atomix.raft.protocol.PollResponse;
import io.atomix.raft.protocol.RaftRequest;
import io.atomix.raft.protocol.RaftResponse;
import io.atomix.raft.protocol.ReconfigureRequest;
import io.atomix.raft.protocol.ReconfigureResponse;
import io.atomix.raft.protocol.VoteRequest;
import io.atomix.raft.protocol.VoteResponse;
import io.atomix.utils.serializer.Serializer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Serializes Atomix requests for the transport, and passes each one through the safety interceptor.
 */
final class RaftWireProtocol implements SessionlessProtocol {
  private static final Serializer SERIALIZER = Serializer.using(RaftNamespaces.RAFT_PROTOCOL);

  /** Handles one type of request. */
  interface Handler extends Function<RaftRequest, CompletableFuture<RaftResponse>> {}

  private final org.personalcontainers.manager.store.MemberId self;
  private final String group;
  private final RaftTransport transport;
  private final RaftSafetyInterceptor interceptor;
  private final AckTracker ackTracker = new AckTracker();
  private final FollowerTracker followerTracker;
  private final Duration electionTimeout;
  private final Map<String, Handler> handlers = new ConcurrentHashMap<>();

  RaftWireProtocol(
      org.personalcontainers.manager.store.MemberId self,
      String group,
      RaftTransport transport,
      RaftSafetyInterceptor interceptor,
      FollowerTracker followerTracker,
      Duration electionTimeout) {
    this.electionTimeout = electionTimeout;
    this.self = self;
    this.group = group;
    this.transport = transport;
    this.interceptor = interceptor;
    this.followerTracker = followerTracker;
    transport.serve(this::handle);
  }

  private CompletableFuture<byte[]> handle(String subject, byte[] bytes) {
    if (subject.equals(RaftRequestType.LAST_ACK.subjectIn(group))) {
      MemberId member = MemberId.from(new String(bytes, StandardCharsets.UTF_8));
      return CompletableFuture.completedFuture(
          ackTracker.positionOf(LocalMembershipService.fromAtomix(member)).encode());
    }
    Handler handler = handlers.get(subject);
    if (handler == null) {
      return CompletableFuture.failedFuture(new IllegalStateException("no handler for " + subject));
    }
    RaftRequest request = SERIALIZER.decode(bytes);
    return interceptor
        .incoming(request, handler)
        .whenComplete((response, error) -> {
          if (error == null) {
            ackTracker.recordLeaderCommit(request, response);
          }
        })
        .thenApply(SERIALIZER::encode);
  }

  /** Asks a peer for the last position that this member acknowledged to it. */
  CompletableFuture<AckTracker.Position> requestLastAck(
      org.personalcontainers.manager.store.MemberId peer) {
    return transport
        .request(
            peer,
            RaftRequestType.LAST_ACK.subjectIn(group),
            self.toString().getBytes(StandardCharsets.UTF_8),
            RaftRequestType.LAST_ACK.timeout(electionTimeout))
        .thenApply(AckTracker.Position::decode);
  }

  private <A extends RaftResponse> CompletableFuture<A> request(
      RaftRequestType subject, MemberId to, RaftRequest request, Class<A> responseType) {
    return interceptor
        .outgoing(request, allowed -> send(subject, to, allowed))
        .thenApply(responseType::cast);
  }

  private CompletableFuture<RaftResponse> send(
      RaftRequestType subject, MemberId to, RaftRequest request) {
    return transport
        .request(
            LocalMembershipService.fromAtomix(to),
            subject.subjectIn(group),
            SERIALIZER.encode(request),
            subject.timeout(electionTimeout))
        .<RaftResponse>thenApply(SERIALIZER::decode)
        .whenComplete((response, error) -> {
          if (error == null) {
            ackTracker.recordAck(LocalMembershipService.fromAtomix(to), request, response);
            followerTracker.recordResponse(LocalMembershipService.fromAtomix(to), response);
          }
        });
  }

  /** Atomix registers only a matching handler for each request type. */
  @SuppressWarnings("unchecked")
  private <Q extends RaftRequest, A extends RaftResponse> void register(
      RaftRequestType subject, Function<Q, CompletableFuture<A>> handler) {
    handlers.put(
        subject.subjectIn(group),
        request -> handler.apply((Q) request).thenApply(RaftResponse.class::cast));
  }

  private void unregister(RaftRequestType subject) {
    handlers.remove(subject.subjectIn(group));
  }

  @Override
  public CompletableFuture<AppendResponse> append(MemberId to, AppendRequest request) {
    return request(RaftRequestType.APPEND, to, request, AppendResponse.class);
  }

  @Override
  public CompletableFuture<PollResponse> poll(MemberId to, PollRequest request) {
    return request(RaftRequestType.POLL, to, request, PollResponse.class);
  }

  @Override
  public CompletableFuture<VoteResponse> vote(MemberId to, VoteRequest request) {
    return request(RaftRequestType.VOTE, to, request, VoteResponse.class);
  }

  @Override
  public CompletableFuture<ConfigureResponse> configure(MemberId to, ConfigureRequest request) {
    return request(RaftRequestType.CONFIGURE, to, request, ConfigureResponse.class);
  }

  @Override
  public CompletableFuture<InstallResponse> install(MemberId to, InstallRequest request) {
    return request(RaftRequestType.INSTALL, to, request, InstallResponse.class);
  }

  @Override
  public CompletableFuture<JoinResponse> join(MemberId to, JoinRequest request) {
    return request(RaftRequestType.JOIN, to, request, JoinResponse.class);
  }

  @Override
  public CompletableFuture<LeaveResponse> leave(MemberId to, LeaveRequest request) {
    return request(RaftRequestType.LEAVE, to, request, LeaveResponse.class);
  }

  @Override
  public CompletableFuture<ReconfigureResponse> reconfigure(
      MemberId to, ReconfigureRequest request) {
    return request(RaftRequestType.RECONFIGURE, to, request, ReconfigureResponse.class);
  }

  @Override
  public void registerAppendHandler(
      Function<AppendRequest, CompletableFuture<AppendResponse>> handler) {
    register(RaftRequestType.APPEND, handler);
  }

  @Override
  public void registerPollHandler(Function<PollRequest, CompletableFuture<PollResponse>> handler) {
    register(RaftRequestType.POLL, handler);
  }

  @Override
  public void registerVoteHandler(Function<VoteRequest, CompletableFuture<VoteResponse>> handler) {
    register(RaftRequestType.VOTE, handler);
  }

  @Override
  public void registerConfigureHandler(
      Function<ConfigureRequest, CompletableFuture<ConfigureResponse>> handler) {
    register(RaftRequestType.CONFIGURE, handler);
  }

  @Override
  public void registerInstallHandler(
      Function<InstallRequest, CompletableFuture<InstallResponse>> handler) {
    register(RaftRequestType.INSTALL, handler);
  }

  @Override
  public void registerJoinHandler(Function<JoinRequest, CompletableFuture<JoinResponse>> handler) {
    register(RaftRequestType.JOIN, handler);
  }

  @Override
  public void registerLeaveHandler(
      Function<LeaveRequest, CompletableFuture<LeaveResponse>> handler) {
    register(RaftRequestType.LEAVE, handler);
  }

  @Override
  public void registerReconfigureHandler(
      Function<ReconfigureRequest, CompletableFuture<ReconfigureResponse>> handler) {
    register(RaftRequestType.RECONFIGURE, handler);
  }

  @Override
  public void unregisterAppendHandler() {
    unregister(RaftRequestType.APPEND);
  }

  @Override
  public void unregisterPollHandler() {
    unregister(RaftRequestType.POLL);
  }

  @Override
  public void unregisterVoteHandler() {
    unregister(RaftRequestType.VOTE);
  }

  @Override
  public void unregisterConfigureHandler() {
    unregister(RaftRequestType.CONFIGURE);
  }

  @Override
  public void unregisterInstallHandler() {
    unregister(RaftRequestType.INSTALL);
  }

  @Override
  public void unregisterJoinHandler() {
    unregister(RaftRequestType.JOIN);
  }

  @Override
  public void unregisterLeaveHandler() {
    unregister(RaftRequestType.LEAVE);
  }

  @Override
  public void unregisterReconfigureHandler() {
    unregister(RaftRequestType.RECONFIGURE);
  }
}
