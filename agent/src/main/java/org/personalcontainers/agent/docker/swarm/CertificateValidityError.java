package org.personalcontainers.agent.docker.swarm;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Docker's error for a swarm certificate outside its validity period. Docker cannot distinguish a
 * wrong clock from an expired certificate.
 *
 * @param bound the time that Docker compared its clock with; empty if the error does not include it
 */
public record CertificateValidityError(Optional<Bound> bound) {
  private static final String TEXT = "certificate has expired or is not yet valid";
  private static final Pattern COMPARED = Pattern.compile("is (before|after) (\\S+)$");

  /** Docker's own wording, used when it does not pass on the error of the TLS library. */
  private static final Pattern NOT_VALID =
      Pattern.compile("not valid (before|after) (\\w{3}, \\d{1,2} \\w{3} \\d{4} [0-9:]{8}) UTC");

  /** The start or the end of the certificate's validity period. */
  record Bound(Side side, Instant at) {}

  /** Whether the clock was before or after the bound. */
  enum Side {
    BEFORE,
    AFTER
  }

  /** Returns empty if the error is not about the validity period. */
  public static Optional<CertificateValidityError> parse(String error) {
    return error.contains(TEXT)
        ? Optional.of(new CertificateValidityError(bound(error)))
        : Optional.empty();
  }

  private static Optional<Bound> bound(String error) {
    return bound(COMPARED.matcher(error.strip()), Instant::parse)
        .or(() -> bound(NOT_VALID.matcher(error), CertificateValidityError::parseHttpDate));
  }

  private static Optional<Bound> bound(Matcher matcher, Function<String, Instant> parser) {
    if (!matcher.find()) {
      return Optional.empty();
    }
    try {
      Side side = matcher.group(1).equals("before") ? Side.BEFORE : Side.AFTER;
      return Optional.of(new Bound(side, parser.apply(matcher.group(2))));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private static Instant parseHttpDate(String text) {
    return Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text + " GMT"));
  }

  /**
   * Returns whether the error would recur at the given time. Returns false if the bound is unknown,
   * because only a retry can tell.
   */
  public boolean appliesAt(Instant now) {
    return bound
        .filter(value ->
            switch (value.side()) {
              case BEFORE -> now.isBefore(value.at());
              case AFTER -> now.isAfter(value.at());
            })
        .isPresent();
  }
}
