package org.personalcontainers.lab.real;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rate limit, delay and packet loss of a node's network in both directions, in tc syntax. */
public record NetemProfile(Optional<String> rate, Optional<String> delay, Optional<String> loss) {
  private static final Pattern RATE = Pattern.compile("[1-9][0-9]*(kbit|mbit|gbit)");
  private static final Pattern DELAY = Pattern.compile("[1-9][0-9]*(us|ms|s)");
  private static final Pattern LOSS = Pattern.compile("[0-9]+(\\.[0-9]+)?%");

  public NetemProfile {
    validate("rate", rate, RATE, "1mbit");
    validate("delay", delay, DELAY, "50ms");
    validate("loss", loss, LOSS, "5%");
    if (rate.isEmpty() && delay.isEmpty() && loss.isEmpty()) {
      throw new LabException.InvalidRequestException(
          "specify at least one of --rate 1mbit, --delay 50ms or --loss 5%");
    }
  }

  boolean needsNetem() {
    return delay.isPresent() || loss.isPresent();
  }

  static NetemProfile parse(String text) {
    String[] fields = text.split(" ");
    return new NetemProfile(parseField(fields[0]), parseField(fields[1]), parseField(fields[2]));
  }

  /** Returns the limits that are set, such as "rate 1mbit, loss 5%". */
  String describe() {
    return Stream.of(
            rate.map("rate "::concat), delay.map("delay "::concat), loss.map("loss "::concat))
        .flatMap(Optional::stream)
        .collect(Collectors.joining(", "));
  }

  @Override
  public String toString() {
    return rate.orElse("-") + " " + delay.orElse("-") + " " + loss.orElse("-");
  }

  private static Optional<String> parseField(String field) {
    return field.equals("-") ? Optional.empty() : Optional.of(field);
  }

  private static void validate(
      String name, Optional<String> value, Pattern pattern, String example) {
    value
        .filter(text -> !pattern.matcher(text).matches())
        .ifPresent(text -> {
          throw new LabException.InvalidRequestException(
              "invalid " + name + " \"" + text + "\": expected a value such as " + example);
        });
  }
}
