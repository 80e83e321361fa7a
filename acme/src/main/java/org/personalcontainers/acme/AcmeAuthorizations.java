package org.personalcontainers.acme;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.personalcontainers.core.acme.AcmeResponse;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.exception.AcmeException;

/** Operations on the authorizations of an ACME order. */
final class AcmeAuthorizations {
  private AcmeAuthorizations() {}

  /** Returns the authorizations that are not valid yet. */
  static List<Authorization> pending(Order order) throws AcmeException {
    List<Authorization> pending = new ArrayList<>();
    for (Authorization authorization : order.getAuthorizations()) {
      if (authorization.getStatus() != Status.VALID) {
        pending.add(authorization);
      }
    }
    return pending;
  }

  static <C extends Challenge> C challenge(Authorization authorization, Class<C> type)
      throws AcmeException {
    return authorization
        .findChallenge(type)
        .orElseThrow(() ->
            new AcmeException(
                "the ACME server does not offer this challenge type; it offers "
                    + authorization.getChallenges().stream()
                        .map(Challenge::getType)
                        .collect(Collectors.joining(", "))));
  }

  /** Triggers the challenge and waits for the result. Returns the failure, or empty on success. */
  static Optional<AcmeResponse> validate(Authorization authorization, Challenge challenge)
      throws AcmeException, InterruptedException {
    if (challenge.getStatus() == Status.PENDING) {
      challenge.trigger();
    }
    return switch (authorization.waitForCompletion(AcmeClient.TIMEOUT)) {
      case VALID -> Optional.empty();
      case INVALID -> Optional.of(rejection(authorization, challenge));
      default ->
          Optional.of(
              new AcmeResponse.Inconclusive("the ACME server is still validating the domain"));
    };
  }

  private static AcmeResponse rejection(Authorization authorization, Challenge triggered)
      throws AcmeException {
    return new AcmeResponse.Rejected(
        challenge(authorization, triggered.getClass())
            .getError()
            .map(AcmeAuthorizations::describe)
            .orElse("the ACME server could not validate the domain and gave no reason"),
        Optional.empty());
  }

  static String describe(Problem problem) {
    return problem.getDetail().or(problem::getTitle).orElseGet(() -> problem.getType().toString());
  }
}
