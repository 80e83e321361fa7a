package org.personalcontainers.transport.join;

import org.personalcontainers.core.json.JsonCodec;

/** The codecs of the join messages, for tests. */
final class JoinCodecs {
  static final JsonCodec<JoinHello> HELLO = JsonCodec.of(JoinHello.class);
  static final JsonCodec<JoinChallenge> CHALLENGE = JsonCodec.of(JoinChallenge.class);
  static final JsonCodec<JoinPoll> POLL = JsonCodec.of(JoinPoll.class);
  static final JsonCodec<JoinDecision> DECISION = JsonCodec.of(JoinDecision.class);
  static final JsonCodec<ForwardedJoin> FORWARDED_POLL = JsonCodec.of(ForwardedJoin.class);

  private JoinCodecs() {}
}
