package org.personalcontainers.acme;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.IpAddress;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;

/**
 * Solves HTTP-01 challenges. Validation is triggered only after the ingress nodes serve the right
 * responses.
 */
record Http01Solver(DomainName name, SolverConfig.Http config) {
  /** Returns the response for each token that the ACME server will request. */
  static SortedMap<ChallengeToken, String> keyAuthorizations(Order order) throws AcmeException {
    TreeMap<ChallengeToken, String> keyAuthorizations = new TreeMap<>();
    for (Authorization authorization : AcmeAuthorizations.pending(order)) {
      Http01Challenge challenge =
          AcmeAuthorizations.challenge(authorization, Http01Challenge.class);
      keyAuthorizations.put(new ChallengeToken(challenge.getToken()), challenge.getAuthorization());
    }
    return keyAuthorizations;
  }

  /** Returns the failure, or empty if all authorizations are valid. */
  Optional<AcmeResponse> solve(Order order) throws AcmeException, InterruptedException {
    if (!config.keyAuthorizations().keySet().containsAll(keyAuthorizations(order).keySet())) {
      return Optional.of(
          new AcmeResponse.Rejected(
              "the order was created for a different challenge type", Optional.empty()));
    }
    ChallengePreflightCheck check = ChallengePreflightCheck.of(name, config);
    Optional<String> checkFailure = check.problem();
    if (checkFailure.isPresent()) {
      return Optional.of(new AcmeResponse.Inconclusive(checkFailure.get()));
    }
    return switch (DomainRoutingCheck.of(name).run(check::mismatch, config.ingressAddresses())) {
      case DomainRoutingCheck.Result.Reachable _ -> validateAll(order, Optional.empty());
      case DomainRoutingCheck.Result.Inconclusive(String warning) ->
          validateAll(order, Optional.of(warning));
      case DomainRoutingCheck.Result.Misrouted(String problem) ->
          Optional.of(new AcmeResponse.Inconclusive(problem));
    };
  }

  private static Optional<AcmeResponse> validateAll(Order order, Optional<String> warning)
      throws AcmeException, InterruptedException {
    for (Authorization authorization : AcmeAuthorizations.pending(order)) {
      Http01Challenge challenge =
          AcmeAuthorizations.challenge(authorization, Http01Challenge.class);
      Optional<AcmeResponse> failure = AcmeAuthorizations.validate(authorization, challenge);
      if (failure.isPresent()) {
        return failure.map(response -> withWarning(warning, response));
      }
    }
    return Optional.empty();
  }

  /** Adds the result of the local check, which may explain the failure. */
  private static AcmeResponse withWarning(Optional<String> warning, AcmeResponse response) {
    return response instanceof AcmeResponse.Rejected(String problem, var until)
        ? new AcmeResponse.Rejected(
            problem + warning.map(text -> "; local check: " + text).orElse(""), until)
        : response;
  }

  /**
   * Sends the challenge requests to the ingress nodes before the ACME server does. A failed
   * validation can block orders for hours, while this check is free.
   */
  static final class ChallengePreflightCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 500;

    private final ChallengeProbe probe;
    private final SortedMap<ChallengeToken, String> keyAuthorizations;
    private final List<IpAddress> ingressAddresses;
    private final Duration timeout;

    ChallengePreflightCheck(
        ChallengeProbe probe,
        SortedMap<ChallengeToken, String> keyAuthorizations,
        List<IpAddress> ingressAddresses,
        Duration timeout) {
      this.probe = probe;
      this.keyAuthorizations = keyAuthorizations;
      this.ingressAddresses = ingressAddresses;
      this.timeout = timeout;
    }

    static ChallengePreflightCheck of(DomainName name, SolverConfig.Http config) {
      return new ChallengePreflightCheck(
          new ChallengeProbe(name, ChallengeProbe.HTTP_PORT, ChallengeProbe.DEFAULT_TIMEOUT),
          config.keyAuthorizations(),
          config.ingressAddresses(),
          TIMEOUT);
    }

    /**
     * The result of probing all ingress nodes.
     *
     * @param passed the nodes that serve the right responses
     * @param problems the failures of the other nodes, except refused connections: the ACME server
     *     cannot get a wrong response there
     */
    private record Result(List<IpAddress> passed, List<String> problems) {}

    /**
     * Returns why validation would fail, or empty if it would succeed. Waits for all nodes, but one
     * correct node is enough, so that a broken node does not block certificates. {@link
     * DomainRoutingCheck} checks whether the domain points to the broken one.
     */
    Optional<String> problem() throws InterruptedException {
      long deadline = System.nanoTime() + timeout.toNanos();
      Result result = probeAll();
      while (!result.problems().isEmpty() && System.nanoTime() < deadline) {
        Thread.sleep(POLL_MILLIS);
        result = probeAll();
      }
      return result.passed().isEmpty() ? result.problems().stream().findFirst() : Optional.empty();
    }

    private Result probeAll() {
      List<IpAddress> passed = new ArrayList<>();
      List<String> problems = new ArrayList<>();
      for (IpAddress address : ingressAddresses) {
        try {
          mismatch(InetAddress.ofLiteral(address.value()))
              .map(statusLine -> wrongResponse(address, statusLine))
              .ifPresentOrElse(problems::add, () -> passed.add(address));
        } catch (ConnectException e) {
          // Not every node has to listen, as long as one does.
        } catch (IOException e) {
          problems.add("http://" + address + " does not respond: " + e.getMessage());
        }
      }
      if (passed.isEmpty() && problems.isEmpty() && !ingressAddresses.isEmpty()) {
        problems.add(
            "nothing is listening on port 80 of "
                + ingressAddresses.stream().map(String::valueOf).collect(Collectors.joining(", "))
                + "; run: pcctl stack deploy core");
      }
      return new Result(passed, problems);
    }

    private static String wrongResponse(IpAddress address, String statusLine) {
      return "http://%s does not serve the ACME challenge response; the server returned: %s"
          .formatted(address, statusLine);
    }

    /** Returns the status line of the first wrong response, or empty if all responses are right. */
    Optional<String> mismatch(InetAddress address) throws IOException {
      for (var entry : keyAuthorizations.entrySet()) {
        ChallengeProbe.Reply response = probe.fetch(address, entry.getKey());
        if (!response.body().equals(Optional.of(entry.getValue()))) {
          return Optional.of(response.statusLine());
        }
      }
      return Optional.empty();
    }
  }
}
