package org.personalcontainers.agent.firewall;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.personalcontainers.core.doctor.UfwRules;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.Subnet;

/**
 * Evaluates the files of ufw for connections from containers to their node.
 *
 * @param settings the text of /etc/ufw/ufw.conf
 * @param defaults the text of /etc/default/ufw
 * @param rules the text of /etc/ufw/user.rules, in the format of iptables-restore
 */
public record UfwConfig(String settings, String defaults, String rules) {
  private static final Set<String> ALLOWING = Set.of("ACCEPT", "ufw-user-limit-accept");
  private static final Set<String> DENYING = Set.of("DROP", "REJECT");

  /** Returns whether ufw blocks a port that the containers in this subnet need. */
  public boolean blocks(Subnet containers) {
    return settings.lines().anyMatch("ENABLED=yes"::equals)
        && !UfwRules.CONTAINER_PORTS.stream().allMatch(port -> allows(containers, port));
  }

  /** The first matching rule decides. */
  private boolean allows(Subnet containers, int port) {
    return rules
        .lines()
        .filter(line -> line.startsWith("-A ufw-user-input "))
        .map(line -> List.of(line.split(" ")))
        .filter(rule -> matches(rule, containers, port))
        .flatMap(rule -> option(rule, "-j").stream())
        .filter(target -> ALLOWING.contains(target) || DENYING.contains(target))
        .findFirst()
        .map(ALLOWING::contains)
        .orElseGet(() -> defaults.lines().anyMatch("DEFAULT_INPUT_POLICY=\"ACCEPT\""::equals));
  }

  /** Containers use several addresses of their node, so a rule for one destination is ignored. */
  private static boolean matches(List<String> rule, Subnet containers, int port) {
    return Stream.of("-d", "--sport", "--sports").noneMatch(rule::contains)
        && option(rule, "-i").map(UfwRules.BRIDGE::equals).orElse(true)
        && option(rule, "-p").map("tcp"::equals).orElse(true)
        && option(rule, "-s").map(source -> covers(source, containers)).orElse(true)
        && option(rule, "--dport")
            .or(() -> option(rule, "--dports"))
            .map(ports -> Stream.of(ports.split(",")).anyMatch(range -> contains(range, port)))
            .orElse(true);
  }

  private static Optional<String> option(List<String> rule, String name) {
    return rule.stream().dropWhile(word -> !word.equals(name)).skip(1).findFirst();
  }

  private static boolean covers(String source, Subnet containers) {
    try {
      return Subnet.parse(source).contains(containers);
    } catch (InvalidValueException e) {
      // The source is a single address.
      return false;
    }
  }

  /** A range is a port, or two ports with a colon between them. */
  private static boolean contains(String range, int port) {
    if (!range.matches("\\d{1,5}(:\\d{1,5})?")) {
      return false;
    }
    List<Integer> ends = Stream.of(range.split(":")).map(Integer::valueOf).toList();
    return ends.getFirst() <= port && port <= ends.getLast();
  }
}
