package org.personalcontainers.manager.cluster.peer;

import java.util.Optional;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.cluster.peer.PeerRequest.ForwardedResponse;
import org.personalcontainers.manager.cluster.peer.PeerRequest.PeerState;
import org.personalcontainers.manager.cluster.peer.jgroups.PeerGroup;
import org.personalcontainers.manager.store.encryption.EncryptionKeyHolder;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.manager.store.events.EventLog;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/**
 * Handles requests from other managers.
 *
 * @param observations all observations of the last pass, if this manager is the leader
 */
record PeerRequestHandler(
    EventLog eventLog,
    Supplier<Optional<PeerBroadcast.Observations>> observations,
    ForwardedRequestHandler forwardedHandler,
    EncryptionKeyHolder keyHolder) {
  private static final JsonCodec<ApiError> ERROR_CODEC = JsonCodec.of(ApiError.class);

  /** Also responds to malformed requests, so that the sender does not have to wait. */
  byte[] handle(byte[] message) {
    return PeerEnvelope.decode(message)
        .map(this::handle)
        .orElseGet(() -> encode(error(400, "the request is truncated")));
  }

  private byte[] handle(PeerEnvelope message) {
    try {
      return switch (PeerRequest.CODEC.read(message.header())) {
        case PeerRequest.GetState getState -> encodeState();
        case PeerRequest.AddEvents(var events) -> {
          eventLog.addAll(events);
          yield encode(ServerResponse.noContent());
        }
        case PeerRequest.GetKeys keys -> encodeKeys();
        case PeerRequest.Forward forwarded ->
            encode(limitSize(handleForwarded(forwarded, message.body())));
      };
    } catch (DecodeException e) {
      return encode(error(400, "cannot decode the request: " + e.getMessage()));
    }
  }

  private byte[] encodeKeys() {
    EncryptionKeyring.Keys keys = new EncryptionKeyring.Keys(keyHolder.keys());
    return new PeerEnvelope(EncryptionKeyring.CODEC.write(keys), new byte[0]).encode();
  }

  private byte[] encodeState() {
    PeerState state = new PeerState(observations.get());
    return new PeerEnvelope(PeerState.CODEC.write(state), new byte[0]).encode();
  }

  /**
   * The peer is anonymous here, because the sender's certificate identifies the forwarding manager
   * and not the client.
   */
  private ServerResponse handleForwarded(PeerRequest.Forward forwarded, byte[] body) {
    ServerRequest request =
        new ServerRequest(
            forwarded.method(),
            forwarded.path(),
            forwarded.query(),
            body,
            new RemotePeer.Anonymous());
    try {
      return forwardedHandler.handle(request, forwarded.caller());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return error(503, "the manager is shutting down");
    }
  }

  private static ServerResponse limitSize(ServerResponse response) {
    return response.body().length < PeerGroup.MAX_MESSAGE_BYTES / 2
        ? response
        : error(503, "the response is too large to forward (" + response.body().length + " bytes)");
  }

  private static ServerResponse error(int status, String message) {
    return ServerResponse.json(
        status,
        ERROR_CODEC.write(
            ApiError.of(
                ErrorCode.ofStatus(status), message, "run the command on the leader node")));
  }

  private static byte[] encode(ServerResponse response) {
    var header = new ForwardedResponse(response.status(), response.type(), response.cookie());
    return new PeerEnvelope(ForwardedResponse.CODEC.write(header), response.body()).encode();
  }
}
