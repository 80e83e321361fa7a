package org.personalcontainers.gluster.host;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.personalcontainers.core.port.DaemonResult;
import org.personalcontainers.core.status.Fact;
import org.personalcontainers.core.status.GlusterPeer;
import org.personalcontainers.core.status.GlusterPool;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.volume.PeerId;
import org.personalcontainers.gluster.command.GlusterCli;
import org.personalcontainers.gluster.command.GlusterReply;
import org.personalcontainers.gluster.command.GlusterVolumeInfo;

/** Operations that make the local glusterd join or rejoin a pool. */
record PeerOperations(
    GlusterCli gluster,
    VolumeInspector inspector,
    HostsFileCheck hostsFile,
    GlusterdRestarter restarter) {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern UUID_PATTERN =
      Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  private static final String INFO_FILE = GlusterdRestarter.STATE_DIRECTORY + "/glusterd.info";

  /** The state "Peer in Cluster" in glusterd's peer files. */
  private static final int PEER_IN_CLUSTER = 3;

  /** Gluster also reports success for a probe of the local node or of an existing peer. */
  DaemonResult probe(NodeName peer) {
    return hostsFile
        .findBlocker(List.of(peer))
        .orElseGet(() -> gluster.run(PROBE_TIMEOUT, "peer", "probe", peer.value()).toResult());
  }

  /** Without force, Gluster refuses while any other peer is down. */
  DaemonResult detach(String host) {
    return switch (gluster.run(PROBE_TIMEOUT, "peer", "detach", host, "force")) {
      case GlusterReply.Failure(_, String text) when text.contains("is not part of cluster") ->
          new DaemonResult.Done();
      case GlusterReply reply -> reply.toResult();
    };
  }

  DaemonResult restore(PeerId identity) {
    return UUID_PATTERN.matcher(identity.value()).matches()
        ? restoreWithoutPeers(identity)
        : new DaemonResult.Rejected("\"" + identity + "\" is not a valid Gluster peer UUID");
  }

  private DaemonResult restoreWithoutPeers(PeerId identity) {
    return switch (inspector.pool()) {
      case Fact.Known<GlusterPool>(GlusterPool pool) when pool.self().equals(identity) ->
          new DaemonResult.Done();
      case Fact.Known<GlusterPool>(GlusterPool pool) when !pool.peers().isEmpty() ->
          new DaemonResult.Rejected("cannot change the UUID: glusterd has peers");
      case Fact.Known<GlusterPool> alone -> restoreWithoutVolumes(identity);
      case Fact.Unknown<GlusterPool>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  private DaemonResult restoreWithoutVolumes(PeerId identity) {
    return switch (inspector.infos()) {
      case Fact.Known<List<GlusterVolumeInfo>>(List<GlusterVolumeInfo> infos)
          when !infos.isEmpty() ->
          new DaemonResult.Rejected(
              "cannot change the UUID: glusterd has volumes, including " + infos.getFirst().name());
      case Fact.Known<List<GlusterVolumeInfo>> none -> writeUuid(identity);
      case Fact.Unknown<List<GlusterVolumeInfo>>(String reason) ->
          new DaemonResult.Indeterminate(reason);
    };
  }

  /**
   * Edits the file while glusterd runs; glusterd writes it only when it gets a peer. Stopping
   * glusterd first would leave it stopped if this process died.
   */
  private DaemonResult writeUuid(PeerId identity) {
    String sedScript = "s/^UUID=.*/UUID=" + identity + "/";
    return restarter.restartAfter(
        List.of(
            List.of("sed", "-i", sedScript, INFO_FILE),
            List.of("sync", INFO_FILE, GlusterdRestarter.STATE_DIRECTORY)),
        () -> verifyUuid(identity));
  }

  /**
   * Edits the file while glusterd runs; glusterd writes a peer's file only when the peer's state
   * changes.
   */
  DaemonResult completeHandshake(PeerId peer) {
    if (!UUID_PATTERN.matcher(peer.value()).matches()) {
      return new DaemonResult.Rejected("\"" + peer + "\" is not a valid Gluster peer UUID");
    }
    String file = GlusterdRestarter.STATE_DIRECTORY + "/peers/" + peer;
    return restarter.restartAfter(
        List.of(
            List.of("sed", "-i", "s/^state=.*/state=" + PEER_IN_CLUSTER + "/", file),
            List.of("sync", file)),
        () -> verifyHandshake(peer));
  }

  private DaemonResult verifyHandshake(PeerId peer) {
    return switch (inspector.pool()) {
      case Fact.Known<GlusterPool>(GlusterPool pool) when isSettled(pool.peers().get(peer)) ->
          new DaemonResult.Done();
      case Fact.Known<GlusterPool> other ->
          new DaemonResult.Indeterminate(
              "the handshake with peer " + peer + " is still incomplete");
      case Fact.Unknown<GlusterPool>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  private static boolean isSettled(@Nullable GlusterPeer peer) {
    return peer != null
        && (peer.state() == GlusterPeer.State.IN_CLUSTER
            || peer.state() == GlusterPeer.State.REJECTED);
  }

  DaemonResult reset() {
    return switch (inspector.pool()) {
      case Fact.Known<GlusterPool>(GlusterPool pool)
          when pool.peers().isEmpty() && hasNoVolumes() ->
          new DaemonResult.Done();
      case Fact.Known<GlusterPool> settling when inspector.isSettling() ->
          new DaemonResult.Busy("a peer handshake is in progress");
      case Fact.Known<GlusterPool>(GlusterPool pool) ->
          restarter.resetState(() -> verifyReset(pool.self()));
      case Fact.Unknown<GlusterPool>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  DaemonResult killClients() {
    return restarter.killClients();
  }

  private boolean hasNoVolumes() {
    return inspector.infos().ifKnown().filter(List::isEmpty).isPresent();
  }

  private DaemonResult verifyReset(PeerId self) {
    return switch (inspector.pool()) {
      case Fact.Known<GlusterPool>(GlusterPool pool) when !pool.self().equals(self) ->
          new DaemonResult.Indeterminate(
              "glusterd has UUID " + pool.self() + " after the reset, expected " + self);
      case Fact.Known<GlusterPool>(GlusterPool pool) when !pool.peers().isEmpty() ->
          new DaemonResult.Indeterminate("glusterd has peers again after the reset");
      case Fact.Known<GlusterPool> alone -> new DaemonResult.Done();
      case Fact.Unknown<GlusterPool>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }

  private DaemonResult verifyUuid(PeerId identity) {
    return switch (inspector.pool()) {
      case Fact.Known<GlusterPool>(GlusterPool pool) when pool.self().equals(identity) ->
          new DaemonResult.Done();
      case Fact.Known<GlusterPool>(GlusterPool pool) ->
          new DaemonResult.Indeterminate(
              "glusterd has UUID "
                  + pool.self()
                  + " after the restart instead of the restored UUID");
      case Fact.Unknown<GlusterPool>(String reason) -> new DaemonResult.Indeterminate(reason);
    };
  }
}
