package org.personalcontainers.agent.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the documentation lists the ports that the firewall restricts. */
class FirewallPortsDocumentationTest {
  private static final Path PAGE = Path.of("../docs/reference/ports-and-files.md");

  /** Matches a table row whose ports are only for the cluster's own nodes. */
  private static final Pattern INTERNAL_ROW =
      Pattern.compile("(?m)^\\| ([^|]+) \\| [^|]+ \\| (?:managers only|cluster nodes only) \\|");

  /** Returns the port list from the rules. */
  private static String restrictedPorts(String protocol) {
    List<String> lists =
        Pattern.compile(protocol + " dport \\{ ([^}]+) } drop")
            .matcher(NftablesFirewall.rules(new TreeSet<>()))
            .results()
            .map(rule -> rule.group(1))
            .distinct()
            .toList();
    assertEquals(1, lists.size(), lists::toString);
    return lists.getFirst();
  }

  @Test
  void tableMatchesFirewallRules() throws IOException {
    String page = Files.readString(PAGE);
    assertEquals(expand(restrictedPorts("tcp")), documentedPorts(page, "tcp"));
    assertEquals(expand(restrictedPorts("udp")), documentedPorts(page, "udp"));
  }

  private static SortedSet<Integer> documentedPorts(String page, String protocol) {
    return expand(
        INTERNAL_ROW
            .matcher(page)
            .results()
            .flatMap(row -> Stream.of(row.group(1).split(", ", -1)))
            .filter(port -> port.contains(protocol))
            .map(port -> port.substring(0, port.indexOf('/')))
            .collect(Collectors.joining(", ")));
  }

  /** Expands a list such as "2377, 7672-7673" to single ports. */
  private static SortedSet<Integer> expand(String ports) {
    return Stream.of(ports.split(", ", -1))
        .map(range -> range.split("-", -1))
        .flatMapToInt(bounds ->
            IntStream.rangeClosed(
                Integer.parseInt(bounds[0]), Integer.parseInt(bounds[bounds.length - 1])))
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void textMatchesFirewallRules() throws IOException {
    String expected = portList("tcp") + " over TCP, and " + portList("udp") + " over UDP";
    assertTrue(Files.readString(PAGE).contains("firewall restricts " + expected), expected);
  }

  private static String portList(String protocol) {
    return restrictedPorts(protocol).replaceFirst(", ([^,]+)$", " and $1");
  }
}
