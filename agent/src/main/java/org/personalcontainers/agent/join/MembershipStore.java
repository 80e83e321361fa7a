package org.personalcontainers.agent.join;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.join.AdmissionDelivery;
import org.personalcontainers.transport.join.BootstrapClaim;
import org.personalcontainers.transport.join.BootstrapClaimResponse;
import org.personalcontainers.transport.join.JoinAdmission;
import org.personalcontainers.transport.join.Nonce;

/**
 * Stores which cluster this node belongs to or is claimed by. Every change is written to disk
 * before it is reported. A claim expires on the monotonic clock, because the wall clock can jump by
 * decades at first boot; after a restart, its TTL starts again. Thread-safe.
 */
public final class MembershipStore {
  /** The content of the membership file. */
  public record StoredMembership(
      Optional<BootstrapClaim> claim, Optional<JoinAdmission> admission) {}

  private static final JsonCodec<StoredMembership> CODEC = JsonCodec.stored(StoredMembership.class);
  private static final StoredMembership EMPTY =
      new StoredMembership(Optional.empty(), Optional.empty());

  private final DurableFile file;
  private final LongSupplier nanoClock;
  private final Consumer<JoinAdmission> onAdmitted;
  private StoredMembership stored;
  private long claimedAt;

  private MembershipStore(
      DurableFile file,
      LongSupplier nanoClock,
      Consumer<JoinAdmission> onAdmitted,
      StoredMembership stored) {
    this.file = file;
    this.nanoClock = nanoClock;
    this.onAdmitted = onAdmitted;
    this.stored = stored;
    this.claimedAt = nanoClock.getAsLong();
  }

  /**
   * Loads the membership file. An unreadable file is an error, because a node that lost its
   * membership could be claimed by another cluster.
   *
   * @param onAdmitted called once for each accepted admission, after it is on disk
   */
  public static MembershipStore load(
      Path path, LongSupplier nanoClock, Consumer<JoinAdmission> onAdmitted) throws IOException {
    DurableFile file = new DurableFile(path);
    try {
      StoredMembership stored = file.read().map(CODEC::read).orElse(EMPTY);
      return new MembershipStore(file, nanoClock, onAdmitted, stored);
    } catch (DecodeException e) {
      throw new IOException(
          "cannot read %s: %s; restore the file, or remove it and join the cluster again"
              .formatted(path, e.getMessage()),
          e);
    }
  }

  public synchronized MembershipState state() {
    if (stored.admission().isPresent()) {
      return new MembershipState.Member(stored.admission().get());
    }
    return stored
        .claim()
        .filter(claim -> remaining(claim).isPositive())
        .<MembershipState>map(MembershipState.Claimed::new)
        .orElseGet(MembershipState.Free::new);
  }

  private Duration remaining(BootstrapClaim claim) {
    return claim.ttl().minusNanos(nanoClock.getAsLong() - claimedAt);
  }

  /**
   * Grants the claim unless the node is a member or claimed by another proposer. The same proposer
   * can claim again.
   */
  public synchronized BootstrapClaimResponse claim(BootstrapClaim claim) {
    return switch (state()) {
      case MembershipState.Member(JoinAdmission admission) ->
          new BootstrapClaimResponse.AlreadyMember(admission.cluster(), admission.id());
      case MembershipState.Claimed(BootstrapClaim current)
          when !current.proposer().equals(claim.proposer()) ->
          new BootstrapClaimResponse.AlreadyClaimed(
              current.cluster(), current.by(), remaining(current));
      case MembershipState.Claimed _, MembershipState.Free _ -> grant(claim);
    };
  }

  private BootstrapClaimResponse grant(BootstrapClaim claim) {
    try {
      save(new StoredMembership(Optional.of(claim), Optional.empty()));
    } catch (IOException e) {
      return new BootstrapClaimResponse.Failed(
          "cannot reserve the node for this bootstrap: " + e.getMessage());
    }
    claimedAt = nanoClock.getAsLong();
    return new BootstrapClaimResponse.Granted(claim.nonce());
  }

  private void save(StoredMembership next) throws IOException {
    file.write(CODEC.write(next));
    stored = next;
  }

  /** Releases the claim with the given nonce. Any other claim is unaffected. */
  public synchronized void release(Nonce nonce) {
    boolean isCurrent = stored.claim().filter(claim -> claim.nonce().equals(nonce)).isPresent();
    if (isCurrent && stored.admission().isEmpty()) {
      claimedAt = nanoClock.getAsLong() - stored.claim().get().ttl().toNanos();
      try {
        save(EMPTY);
      } catch (IOException e) {
        // The claim has expired in memory. After a restart, the stored claim expires with its TTL.
      }
    }
  }

  /** Clears the membership. Used when the node has lost the key with which it was admitted. */
  synchronized void leave() throws IOException {
    save(EMPTY);
  }

  /**
   * Accepts the admission if the node is free, holds the matching claim, or already belongs to the
   * same cluster.
   */
  public synchronized AdmissionDelivery admit(JoinAdmission admission) {
    Optional<AdmissionDelivery> rejection = checkAdmission(admission);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    try {
      save(new StoredMembership(Optional.empty(), Optional.of(admission)));
    } catch (IOException e) {
      return new AdmissionDelivery.Rejected(
          "cannot save the node's cluster membership: " + e.getMessage());
    }
    onAdmitted.accept(admission);
    return new AdmissionDelivery.Joined();
  }

  private Optional<AdmissionDelivery> checkAdmission(JoinAdmission admission) {
    return switch (state()) {
      case MembershipState.Free _ -> Optional.empty();
      case MembershipState.Member(JoinAdmission current) when current.id().equals(admission.id()) ->
          Optional.empty();
      case MembershipState.Member(JoinAdmission current) ->
          rejected("this node belongs to " + current.cluster() + " (" + current.id() + ")");
      case MembershipState.Claimed(BootstrapClaim current)
          when admission.claim().equals(Optional.of(current.nonce())) ->
          Optional.empty();
      case MembershipState.Claimed(BootstrapClaim current) ->
          rejected(
              current.by() + " has reserved this node to bootstrap cluster " + current.cluster());
    };
  }

  private static Optional<AdmissionDelivery> rejected(String reason) {
    return Optional.of(new AdmissionDelivery.Rejected(reason));
  }
}
