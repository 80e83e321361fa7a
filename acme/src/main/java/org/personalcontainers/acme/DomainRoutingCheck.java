package org.personalcontainers.acme;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.personalcontainers.acme.dns.DomainResolution;
import org.personalcontainers.acme.dns.ExceptionMessages;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;

/**
 * Checks that a domain points to the cluster before the ACME server validates it. Behind NAT the
 * check can be inconclusive, because many routers do not support hairpinning.
 */
record DomainRoutingCheck(DomainName name, DomainResolution resolution) {
  private static final int ATTEMPTS = 4;
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  /** Whether the domain points to the cluster. */
  sealed interface Result {
    record Reachable() implements Result {}

    /** The local check failed, but the ACME server may get a different result. */
    record Inconclusive(String warning) implements Result {}

    record Misrouted(String problem) implements Result {}
  }

  static DomainRoutingCheck of(DomainName name) {
    return new DomainRoutingCheck(name, DomainResolution.of(name));
  }

  /**
   * Returns why the ACME server would reach no server or the wrong one, or empty if it may reach
   * the cluster. Retries, because the ingress may still be starting.
   */
  Optional<String> problem(List<IpAddress> nodes) throws InterruptedException {
    if (resolution instanceof DomainResolution.NoAddress) {
      return noAddressProblem();
    }
    var probe = new ChallengeProbe(name, ChallengeProbe.HTTP_PORT, ChallengeProbe.DEFAULT_TIMEOUT);
    Optional<String> problem = findMisrouting(nodes, probe);
    for (int attempt = 1; attempt < ATTEMPTS && problem.isPresent(); attempt++) {
      Thread.sleep(RETRY_DELAY);
      problem = findMisrouting(nodes, probe);
    }
    return problem;
  }

  /**
   * Checks whether another server responds for the domain, by comparing its response with those of
   * the ingress nodes.
   */
  Optional<String> findMisrouting(List<IpAddress> nodes, ChallengeProbe probe) {
    return IngressResponseMatcher.of(nodes, probe)
        .map(signature -> run(signature::mismatch, nodes))
        .flatMap(result ->
            result instanceof Result.Misrouted(String problem)
                ? Optional.of(problem)
                : Optional.empty());
  }

  private Optional<String> noAddressProblem() {
    return resolution instanceof DomainResolution.NoAddress
        ? Optional.of(
            ("%s has no address in DNS; point it to one of the nodes, or to the router that"
                    + " forwards port 80 to one")
                .formatted(name))
        : Optional.empty();
  }

  /**
   * Returns the status line if the response from an address cannot come from an ingress node,
   * otherwise empty.
   */
  interface ResponseCheck {
    Optional<String> mismatch(InetAddress address) throws IOException;
  }

  /**
   * Probes the addresses of the domain.
   *
   * @param nodes the nodes that the domain should point to
   */
  Result run(ResponseCheck check, List<IpAddress> nodes) {
    return switch (resolution) {
      case DomainResolution.NoAddress _ -> new Result.Misrouted(noAddressProblem().orElseThrow());
      case DomainResolution.Unknown _ ->
          new Result.Inconclusive("cannot resolve " + name + ": no name server responds");
      case DomainResolution.Resolved(var addresses) -> run(check, nodes, addresses);
    };
  }

  /**
   * Tolerates an unreachable address if another one works, because the ACME server then tries the
   * other.
   */
  private Result run(
      ResponseCheck check, List<IpAddress> nodes, Collection<InetAddress> addresses) {
    List<String> errors = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    List<InetAddress> unreachable = new ArrayList<>();
    String reason = "";
    for (InetAddress address : addresses) {
      try {
        check
            .mismatch(address)
            .map(statusLine -> describe(address) + "a different server responds: " + statusLine)
            .ifPresent((isConclusive(address, nodes) ? errors : warnings)::add);
      } catch (IOException e) {
        unreachable.add(address);
        reason = ExceptionMessages.of(e);
      }
    }
    boolean anyMatched = errors.size() + warnings.size() + unreachable.size() < addresses.size();
    for (InetAddress address : unreachable) {
      (isConclusive(address, nodes) && !anyMatched ? errors : warnings)
          .add(
              "%snothing responds on port %s: %s"
                  .formatted(describe(address), ChallengeProbe.HTTP_PORT, reason));
    }
    return toResult(errors, warnings);
  }

  private String describe(InetAddress address) {
    return "%s resolves to %s, where ".formatted(name, address.getHostAddress());
  }

  private static Result toResult(List<String> errors, List<String> warnings) {
    if (!errors.isEmpty()) {
      return new Result.Misrouted(
          errors.getFirst()
              + "; point the domain to one of the nodes, or to the router in front of them");
    }
    return warnings.isEmpty()
        ? new Result.Reachable()
        : new Result.Inconclusive(warnings.getFirst());
  }

  /**
   * Returns whether a local probe gives the same result as one from the internet. It may not if the
   * address belongs to the cluster's own NAT router.
   */
  private static boolean isConclusive(InetAddress address, List<IpAddress> nodes) {
    return isPrivate(address)
        || nodes.stream()
            .map(node -> InetAddress.ofLiteral(node.value()))
            .filter(node -> node.getClass().equals(address.getClass()))
            .anyMatch(node -> !isPrivate(node));
  }

  private static boolean isPrivate(InetAddress address) {
    return address.isSiteLocalAddress()
        || address.isLoopbackAddress()
        || address.isLinkLocalAddress()
        || isUniqueLocal(address);
  }

  /** fc00::/7 (RFC 4193), which the JDK does not treat as site-local. */
  private static boolean isUniqueLocal(InetAddress address) {
    byte[] bytes = address.getAddress();
    return bytes.length == 16 && (bytes[0] & 0xfe) == 0xfc;
  }

  /**
   * Distinguishes the ingress nodes from other servers before an order exists, by their response to
   * a random token.
   *
   * @param ingressBodies the response bodies of the ingress nodes; they differ while only some
   *     nodes are serving a challenge
   */
  private record IngressResponseMatcher(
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
}
