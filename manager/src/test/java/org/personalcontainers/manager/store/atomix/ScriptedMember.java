package org.personalcontainers.manager.store.atomix;

import io.atomix.cluster.MemberId;
import io.atomix.raft.cluster.RaftMember;
import io.atomix.raft.cluster.impl.DefaultRaftMember;
import io.atomix.raft.partition.impl.RaftNamespaces;
import io.atomix.raft.protocol.AppendRequest;
import io.atomix.raft.protocol.AppendResponse;
import io.atomix.raft.protocol.ConfigureRequest;
import io.atomix.raft.protocol.InstallRequest;
import io.atomix.raft.protocol.JoinRequest;
import io.atomix.raft.protocol.JoinResponse;
import io.atomix.raft.protocol.PollRequest;
import io.atomix.raft.protocol.PollResponse;
import io.atomix.raft.protocol.RaftResponse;
import io.atomix.raft.protocol.VoteRequest;
import io.atomix.raft.protocol.VoteResponse;
import io.atomix.raft.storage.log.entry.InitializeEntry;
import io.atomix.raft.storage.log.entry.RaftLogEntry;
import io.atomix.raft.zeebe.ZeebeEntry;
import io.atomix.utils.serializer.Serializer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A Raft member whose messages are scripted by the test. By default, it does not respond. */
final class ScriptedMember {
  private static final Serializer SERIALIZER = Serializer.using(RaftNamespaces.RAFT_PROTOCOL);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final org.personalcontainers.manager.store.MemberId self;
  private final org.personalcontainers.manager.store.MemberId other;
  private final RaftTransport transport;
  private final Map<String, Responder> responders = new ConcurrentHashMap<>();

  ScriptedMember(
      ChaosNetwork network,
      org.personalcontainers.manager.store.MemberId self,
      org.personalcontainers.manager.store.MemberId other) {
    this.self = self;
    this.other = other;
    transport = network.endpoint(self);
    transport.updateAddresses(Map.of(other, TestRaftGroup.address(other)));
  }

  private MemberId id() {
    return LocalMembershipService.toAtomix(self);
  }

  CompletableFuture<RaftResponse> request(RaftRequestType subject, Object request) {
    return transport
        .request(other, subject.subjectIn("g1"), SERIALIZER.encode(request), TIMEOUT)
        .thenApply(SERIALIZER::decode);
  }

  /** Requests a vote as a candidate whose log ends at the given position. */
  VoteResponse requestVote(long term, long lastIndex, long lastTerm) {
    return (VoteResponse)
        request(
                RaftRequestType.VOTE,
                VoteRequest.builder()
                    .withTerm(term)
                    .withCandidate(id())
                    .withLastLogIndex(lastIndex)
                    .withLastLogTerm(lastTerm)
                    .build())
            .join();
  }

  PollResponse poll(long term, long lastIndex, long lastTerm) {
    return (PollResponse)
        request(
                RaftRequestType.POLL,
                PollRequest.builder()
                    .withTerm(term)
                    .withCandidate(id())
                    .withLastLogIndex(lastIndex)
                    .withLastLogTerm(lastTerm)
                    .build())
            .join();
  }

  /** Appends empty entries of the given term as the leader. */
  CompletableFuture<AppendResponse> append(
      long term, long prevIndex, long prevTerm, int count, long committed) {
    List<RaftLogEntry> entries =
        Stream.generate(() -> (RaftLogEntry) new InitializeEntry(term, 1)).limit(count).toList();
    return append(term, prevIndex, prevTerm, entries, committed);
  }

  /** Appends commands as the leader of the given term. */
  CompletableFuture<AppendResponse> append(
      long term, long prevIndex, long prevTerm, long committed, RaftCommand... commands) {
    List<RaftLogEntry> entries =
        Stream.of(commands).map(command -> (RaftLogEntry) entry(term, command)).toList();
    return append(term, prevIndex, prevTerm, entries, committed);
  }

  private static ZeebeEntry entry(long term, RaftCommand command) {
    return new ZeebeEntry(term, 1, -1, -1, ByteBuffer.wrap(command.encode()));
  }

  private CompletableFuture<AppendResponse> append(
      long term, long prevIndex, long prevTerm, List<RaftLogEntry> entries, long committed) {
    return request(
            RaftRequestType.APPEND,
            AppendRequest.builder()
                .withTerm(term)
                .withLeader(id())
                .withPrevLogIndex(prevIndex)
                .withPrevLogTerm(prevTerm)
                .withEntries(new ArrayList<>(entries))
                .withCommitIndex(committed)
                .build())
        .thenApply(AppendResponse.class::cast);
  }

  CompletableFuture<RaftResponse> configure(
      long term, long index, List<org.personalcontainers.manager.store.MemberId> members) {
    List<RaftMember> list = new ArrayList<>();
    members.forEach(member ->
        list.add(
            new DefaultRaftMember(
                LocalMembershipService.toAtomix(member), RaftMember.Type.ACTIVE, Instant.EPOCH)));
    return request(
        RaftRequestType.CONFIGURE,
        ConfigureRequest.builder()
            .withTerm(term)
            .withLeader(id())
            .withIndex(index)
            .withTime(1)
            .withMembers(list)
            .build());
  }

  CompletableFuture<RaftResponse> install(
      long term, long index, long lastTerm, ReplicatedState state) {
    return install(term, index, lastTerm, state, 0, encode(state).length);
  }

  static byte[] encode(ReplicatedState state) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      state.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Sends one chunk of a snapshot. */
  CompletableFuture<RaftResponse> install(
      long term, long index, long lastTerm, ReplicatedState state, int from, int to) {
    byte[] bytes = encode(state);
    return request(
        RaftRequestType.INSTALL,
        InstallRequest.builder()
            .withCurrentTerm(term)
            .withLeader(id())
            .withIndex(index)
            .withTerm(lastTerm)
            .withTimestamp(0)
            .withVersion(1)
            .withData(ByteBuffer.wrap(Arrays.copyOfRange(bytes, from, to)))
            .withChunkId(StoredSnapshot.chunkId(from))
            .withNextChunkId(StoredSnapshot.chunkId(to))
            .withInitial(from == 0)
            .withComplete(to == bytes.length)
            .build());
  }

  JoinResponse join() {
    return (JoinResponse)
        request(
                RaftRequestType.JOIN,
                JoinRequest.builder()
                    .withMember(
                        new DefaultRaftMember(id(), RaftMember.Type.PROMOTABLE, Instant.EPOCH))
                    .build())
            .join();
  }

  /** Sends a request with another group's name. */
  void requestInGroup(String group, RaftRequestType subject) {
    byte[] ignored =
        transport.request(other, subject.subjectIn(group), new byte[0], TIMEOUT).join();
  }

  /** Starts responding to requests of this type. */
  void respond(RaftRequestType subject, Responder responder) {
    responders.put(subject.subjectIn("g1"), responder);
    transport.serve(this::respond);
  }

  private CompletableFuture<byte[]> respond(String subject, byte[] request) {
    return Optional.ofNullable(responders.get(subject))
        .flatMap(responder -> responder.respondTo(SERIALIZER.decode(request)))
        .map(response -> CompletableFuture.completedFuture(SERIALIZER.encode(response)))
        .orElseGet(CompletableFuture::new);
  }

  /** Returns empty to send no response. */
  @FunctionalInterface
  interface Responder {
    Optional<RaftResponse> respondTo(Object request);
  }
}
