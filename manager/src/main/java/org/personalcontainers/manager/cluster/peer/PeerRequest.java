package org.personalcontainers.manager.cluster.peer;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.store.events.EventRecord;

/** A request from one manager to another. */
public sealed interface PeerRequest {
  JsonCodec<PeerRequest> CODEC = JsonCodec.of(PeerRequest.class);

  /** Requests the observations. The response is a {@link PeerState}. */
  record GetState() implements PeerRequest {}

  /** Hands a follower's pending events to the leader. The follower ignores the response. */
  record AddEvents(List<EventRecord> events) implements PeerRequest {
    public AddEvents {
      events = List.copyOf(events);
    }
  }

  /**
   * Requests the encryption keys. The response is a {@link
   * org.personalcontainers.manager.store.encryption.EncryptionKeyring.Keys}. Only managers are in
   * the group, and a client's request is never forwarded as this type.
   */
  record GetKeys() implements PeerRequest {}

  /**
   * A forwarded client request, followed by its body. The response is a {@link ForwardedResponse}.
   *
   * @param caller the client, as authenticated by the forwarding manager
   */
  record Forward(String method, String path, SortedMap<String, String> query, Caller caller)
      implements PeerRequest {
    public Forward {
      query = SortedCopies.copy(query);
    }
  }

  /**
   * The observations of a manager.
   *
   * @param observations its last observations if it is the leader, all marked as changed
   */
  record PeerState(Optional<PeerBroadcast.Observations> observations) {
    static final JsonCodec<PeerState> CODEC = JsonCodec.large(PeerState.class);
  }

  /**
   * The header of the response to a forwarded request. The body follows it.
   *
   * @param contentType the content type; empty if there is no body
   * @param cookie the value of the Set-Cookie header
   */
  record ForwardedResponse(int status, String contentType, Optional<String> cookie) {
    static final JsonCodec<ForwardedResponse> CODEC = JsonCodec.of(ForwardedResponse.class);
  }
}
