package org.personalcontainers.manager.api;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.Enrollment;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.IpAddress;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.store.DocumentContent;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoreResult;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Stores one-time enrollment codes. Only a verifier is stored, not the code. Redeeming a code
 * deletes its document, so only one of two concurrent attempts succeeds.
 */
public final class EnrollmentRepository {
  static final Duration LIFETIME = Duration.ofHours(1);
  private static final String KIND = "enrollment";
  private static final int MAX_PENDING = 32;
  private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");
  private static final JsonCodec<StoredEnrollment> CODEC = JsonCodec.stored(StoredEnrollment.class);

  /** The stored form of an enrollment. */
  public record StoredEnrollment(
      UserName name, Optional<Enrollment.Role> role, String verifier, Instant expiresAt) {}

  private final ClusterAccess cluster;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();

  public EnrollmentRepository(ClusterAccess cluster, InstantSource clock) {
    this.cluster = cluster;
    this.clock = clock;
  }

  Enrollment.Created create(Enrollment.Request request) {
    byte[] bytes = new byte[EnrollmentCode.RANDOM_BYTES];
    random.nextBytes(bytes);
    EnrollmentCode code = EnrollmentCode.of(bytes);
    StoredEnrollment stored =
        new StoredEnrollment(
            request.name(), request.role(), code.verifier(), clock.instant().plus(LIFETIME));
    List<DocumentWrite> writes = new ArrayList<>(deleteExpired());
    writes.add(
        new DocumentWrite.Put(
            document(code.id()), DocumentWrite.ABSENT, DocumentContent.of(CODEC.write(stored))));
    commit(writes);
    return new Enrollment.Created(request.name(), code.reveal(), LIFETIME);
  }

  private List<DocumentWrite> deleteExpired() {
    List<StoredDocument> all =
        cluster.documents().values().stream()
            .filter(document -> document.name().value().startsWith(KIND + "/"))
            .toList();
    List<DocumentWrite> expired =
        all.stream()
            .filter(document -> !isUnexpired(document))
            .map(EnrollmentRepository::delete)
            .toList();
    if (all.size() - expired.size() >= MAX_PENDING) {
      throw ApiException.conflict(
          "too many unused enrollment codes (the limit is " + MAX_PENDING + ")",
          "wait until an unused code expires; each is valid for one hour");
    }
    return expired;
  }

  private boolean isUnexpired(StoredDocument document) {
    return clock.instant().isBefore(CODEC.read(document.content().bytes()).expiresAt());
  }

  private static DocumentWrite delete(StoredDocument document) {
    return new DocumentWrite.Delete(document.name(), document.revision());
  }

  private static DocumentName document(String id) {
    return DocumentName.of(KIND, id);
  }

  private void commit(List<DocumentWrite> writes) {
    switch (cluster.write(writes)) {
      case StoreResult.Committed done -> {}
      case StoreResult.Conflict conflict -> throw invalidCode();
      case StoreResult.NotLeader(var leader) ->
          throw leader
              .map(member -> notLeader(member.node()))
              .orElseGet(() -> ApiException.noLeader("the cluster has no leader", "try again"));
      case StoreResult.Incompatible(String reason) ->
          throw ApiException.unavailable(reason, "try again afterwards");
      case StoreResult.TooLarge(String reason) ->
          throw ApiException.conflict(reason, "remove unused stacks or secrets to free space");
      case StoreResult.Unknown(String reason) ->
          throw ApiException.unavailable(reason, "request a new enrollment code");
    }
  }

  private ApiException notLeader(NodeName leader) {
    String host =
        LeaderForwarder.nodeAddress(cluster, leader).map(IpAddress::value).orElse(leader.value());
    return ApiException.unavailable(
        "this manager is a follower; the leader is " + leader,
        "run the command again with the leader's address: https://"
            + (host.contains(":") ? "[" + host + "]" : host)
            + ":7670");
  }

  /** Returns the same error for every invalid code, so that it reveals nothing to an attacker. */
  private static ApiException invalidCode() {
    return ApiException.forbidden(
        "invalid enrollment code: it has been used or is older than "
            + LIFETIME.toMinutes()
            + " minutes",
        "ask an operator to run: pcctl cluster invite NAME");
  }

  /** Verifies the client's proof and returns the enrollment without consuming the code. */
  StoredEnrollment verify(Enrollment.RedeemRequest request, RemotePeer.Unauthenticated client) {
    StoredEnrollment stored = CODEC.read(requireValid(request.id()).content().bytes());
    String expectedProof =
        EnrollmentCode.userProof(stored.verifier(), client.exporter(), client.key());
    return switch (EnrollmentCode.compare(request.proof(), expectedProof)) {
      case DIFFERENT -> throw invalidCode();
      case SAME -> stored;
    };
  }

  /**
   * Consumes a verified code, and throws if another client consumed it first. The proof is bound to
   * its connection, so a follower forwards only the deletion.
   */
  void consume(String id, UserName actor) {
    if (cluster.raftRole() instanceof RaftRole.Follower role) {
      consumeOnLeader(role.leader().node(), id, actor);
    } else {
      consume(id);
    }
  }

  /** Consumes a code. Succeeds only on the leader. */
  void consume(String id) {
    commit(List.of(delete(requireValid(id))));
  }

  private void consumeOnLeader(NodeName leader, String id, UserName actor) {
    String path = ApiEndpoints.CONSUME_ENROLLMENT.with(ApiParameters.ENROLLMENT, id).path();
    ServerRequest request =
        new ServerRequest("DELETE", path, new TreeMap<>(), new byte[0], new RemotePeer.Anonymous());
    try {
      switch (cluster.peers().forward(leader, request, actor.value()).status()) {
        case 204 -> {}
        case 403 -> throw invalidCode();
        default -> throw notLeader(leader);
      }
    } catch (ManagerPeers.NotForwardedException e) {
      throw notLeader(leader);
    } catch (IOException e) {
      throw ApiException.unknownOutcome(
          "the request to the leader " + leader + " was interrupted: " + e.getMessage(),
          ApiEndpoints.REDEEM_ENROLLMENT.path());
    }
  }

  private StoredDocument requireValid(String id) {
    return find(id).filter(this::isUnexpired).orElseThrow(EnrollmentRepository::invalidCode);
  }

  private Optional<StoredDocument> find(String id) {
    return ID.matcher(id).matches()
        ? Optional.ofNullable(cluster.documents().get(document(id)))
        : Optional.empty();
  }
}
