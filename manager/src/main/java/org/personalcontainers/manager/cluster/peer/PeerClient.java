package org.personalcontainers.manager.cluster.peer;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.cluster.peer.PeerRequest.ForwardedResponse;
import org.personalcontainers.manager.cluster.peer.PeerRequest.PeerState;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerGroup;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerRequestRejectedException;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.events.EventRecord;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;

/** Sends requests to one other manager. */
record PeerClient(PeerGroup group, NodeName peer) {
  private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration EVENTS_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration FORWARD_TIMEOUT = Duration.ofSeconds(35);

  /** Returns the peer's observations. */
  PeerState fetchState() throws IOException {
    return PeerState.CODEC.read(
        call(new PeerRequest.GetState(), new byte[0], FETCH_TIMEOUT).header());
  }

  /** Returns the peer's encryption keys. */
  EncryptionKeyring.Keys fetchKeys() throws IOException {
    return EncryptionKeyring.CODEC.read(
        call(new PeerRequest.GetKeys(), new byte[0], FETCH_TIMEOUT).header());
  }

  void sendEvents(List<EventRecord> events) throws IOException {
    call(new PeerRequest.AddEvents(events), new byte[0], EVENTS_TIMEOUT);
  }

  ServerResponse forward(ServerRequest request, Caller caller) throws IOException {
    PeerRequest forwarded =
        new PeerRequest.Forward(request.method(), request.path(), request.query(), caller);
    try {
      PeerEnvelope response = call(forwarded, request.body(), FORWARD_TIMEOUT);
      ForwardedResponse header = ForwardedResponse.CODEC.read(response.header());
      return new ServerResponse(header.status(), header.contentType(), response.body())
          .withCookie(header.cookie());
    } catch (PeerRequestRejectedException e) {
      throw new ManagerPeers.NotForwardedException(String.valueOf(e.getMessage()), e);
    } catch (DecodeException | IllegalArgumentException e) {
      throw new IOException("cannot decode its response: " + e.getMessage(), e);
    }
  }

  private PeerEnvelope call(PeerRequest request, byte[] body, Duration timeout) throws IOException {
    byte[] encoded = new PeerEnvelope(PeerRequest.CODEC.write(request), body).encode();
    return PeerEnvelope.decode(group.request(peer, encoded, timeout))
        .orElseThrow(() -> new IOException("its response is truncated"));
  }
}
