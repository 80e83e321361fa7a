package org.personalcontainers.acme;

import java.io.IOException;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.spec.IpAddress;

/**
 * Distinguishes the ingress nodes from other servers before an order exists, by their response to a
 * random token.
 *
 * @param ingressBodies the response bodies of the ingress nodes; they differ while only some nodes
 *     are serving a challenge
 */
record IngressResponseMatcher(
    ChallengeProbe probe, ChallengeToken token, Set<String> ingressBodies) {
  /** Returns empty if no node responds yet. */
  static Optional<IngressResponseMatcher> of(List<IpAddress> nodes, ChallengeProbe probe) {
    ChallengeToken token = new ChallengeToken(UUID.randomUUID().toString());
    Set<String> ingressBodies = new HashSet<>();
    for (IpAddress node : nodes) {
      try {
        probe
            .fetch(InetAddress.ofLiteral(node.value()), token)
            .body()
            .ifPresent(ingressBodies::add);
      } catch (IOException unreachable) {
        // The responses of the other nodes are enough.
      }
    }
    return ingressBodies.isEmpty()
        ? Optional.empty()
        : Optional.of(new IngressResponseMatcher(probe, token, ingressBodies));
  }

  /** Returns the status line if the response matches that of no ingress node, otherwise empty. */
  Optional<String> mismatch(InetAddress address) throws IOException {
    ChallengeProbe.Reply response = probe.fetch(address, token);
    return response.body().filter(ingressBodies::contains).isPresent()
        ? Optional.empty()
        : Optional.of(response.statusLine());
  }
}
