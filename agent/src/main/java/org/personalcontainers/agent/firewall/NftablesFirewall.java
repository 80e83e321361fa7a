package org.personalcontainers.agent.firewall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.agent.system.KernelModules;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.SortedCopies;

/**
 * Manages a dedicated nftables table that restricts the cluster's internal ports to its nodes.
 * Other tables and ports are not affected. The agent port stays open, because new nodes send their
 * join requests to it; those must prove that they have the join key.
 */
public final class NftablesFirewall {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String RULES_FILE = "/var/lib/personal-containers/agent/firewall.nft";
  private static final String UNIT = "personal-containers-firewall.service";
  private static final List<String> LIST_TABLE =
      List.of("nft", "-j", "list", "table", "inet", "personal_containers");

  /** The number of rules in the chains below. */
  public static final int RULE_COUNT = 18;

  /** Matches the addresses of one set in the rules file. */
  private static final Pattern ELEMENTS = Pattern.compile("elements = \\{ ([^}]*) }");

  /** Drops traffic to the ports that only cluster nodes can use. */
  private static final String INTERNAL =
      """
        chain internal {
          tcp dport { 2377, 7672-7673, 7946, 24007-24135 } drop
          udp dport { 4789, 7946 } drop
        }
      """;

  /**
   * Drops packets from containers that claim a node's address: they arrive on a bridge that does
   * not lead to that node. This comes before connection tracking, because a spoofed packet could
   * make the next one look like a reply.
   */
  private static final String PREROUTING =
      """
        chain prerouting {
          type filter hook prerouting priority raw; policy accept;
          meta iifkind "bridge" ip saddr @nodes4 fib saddr . iif oif missing drop
          meta iifkind "bridge" ip6 saddr @nodes6 fib saddr . iif oif missing drop
        }
      """;

  /**
   * Replies to connections that this node opened are always accepted. Inbound connections are
   * checked per packet, so they stop working when their node is removed.
   */
  private static final String INPUT =
      """
        chain input {
          type filter hook input priority filter - 5; policy accept;
          iif "lo" accept
          ct state established,related ct direction reply accept
          ip saddr @nodes4 accept
          ip6 saddr @nodes6 accept
          jump internal
        }
      """;

  /**
   * Filters container traffic before NAT gives it the node's address, with which other nodes would
   * trust it. Nodes can have addresses that the cluster does not know, so this applies to every
   * destination except local containers. A node can still route traffic between other nodes.
   */
  private static final String FORWARD =
      """
        chain forward {
          type filter hook forward priority filter - 5; policy accept;
          ct state established,related ct direction reply accept
          ip saddr @nodes4 accept
          ip6 saddr @nodes6 accept
          ip daddr @nodes4 jump internal
          ip6 daddr @nodes6 jump internal
          oifname != "docker*" oifname != "br-*" jump internal
        }
      """;

  /**
   * Lets only root connect to Gluster, which trusts the user ID that a client claims, and send
   * VXLAN packets. The kernel's own VXLAN packets have no user ID, so they do not match.
   */
  private static final String OUTPUT =
      """
        chain output {
          type filter hook output priority filter - 5; policy accept;
          meta skuid 0 accept
          tcp dport 24007-24135 tcp flags & (syn | ack) == syn reject with tcp reset
          udp dport 4789 meta skuid != 0 drop
        }
      """;

  /** Runs after Debian's nftables.service, which flushes all rules. */
  private static final String UNIT_TEXT =
      """
      # Written by the Personal Containers agent; changes are overwritten.
      [Unit]
      Description=Personal Containers firewall for cluster-internal ports
      DefaultDependencies=no
      RequiresMountsFor=%1$s
      After=nftables.service
      Wants=network-pre.target
      Before=network-pre.target shutdown.target
      Conflicts=shutdown.target
      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=/usr/sbin/nft -f %1$s
      [Install]
      WantedBy=sysinit.target
      """
          .formatted(RULES_FILE);

  /** Deletes the table without failing if it does not exist. */
  private static final String DELETE_TABLE =
      """
      table inet personal_containers
      delete table inet personal_containers
      """;

  private final NodeFileSystem files;
  private final CommandRunner runner;
  private final SystemdClient systemd;

  /** The rules that this agent loaded, as nft listed them immediately afterwards. */
  private volatile Optional<List<JsonNode>> loadedRules = Optional.empty();

  public NftablesFirewall(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
    this.systemd = new SystemdClient(runner);
  }

  /** Saves the rules for the next boot, and then loads them. */
  public void write(SortedSet<IpAddress> nodes) throws IOException {
    String rules = rules(nodes);
    persist(rules);
    apply(rules);
  }

  /**
   * Writes the rules file last, because a starting agent that finds it assumes that the unit is
   * installed.
   */
  private void persist(String rules) throws IOException {
    files.write(SystemdClient.UNIT_DIRECTORY + UNIT, UNIT_TEXT);
    systemd.enableWithoutReload(UNIT);
    files.write(RULES_FILE, rules);
  }

  private void apply(String rules) throws IOException {
    load(rules);
    loadedRules = table().map(FirewallTable::definitions);
  }

  private void load(String rules) throws IOException {
    runner.runChecked(TIMEOUT, List.of("nft", "-f", "-"), rules);
  }

  /**
   * Reloads the saved rules, in case the table changed while the agent was not running. Rules that
   * another agent version saved are regenerated. Without saved rules this does nothing, because in
   * an AOT training run the table belongs to the real agent.
   */
  public void refresh() throws IOException {
    String saved = files.read(RULES_FILE).orElse("");
    SortedSet<IpAddress> nodes = nodes(saved);
    if (saved.equals(rules(nodes))) {
      apply(saved);
    } else if (!nodes.isEmpty()) {
      write(nodes);
    }
  }

  private static SortedSet<IpAddress> nodes(String rules) throws IOException {
    try {
      return ELEMENTS
          .matcher(rules)
          .results()
          .flatMap(elements -> Stream.of(elements.group(1).split(", ", -1)))
          .map(IpAddress::new)
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (InvalidValueException e) {
      throw new IOException(RULES_FILE + ": " + e.getMessage(), e);
    }
  }

  /**
   * Removes the boot configuration first and the table last, so that an interrupted removal is
   * observed and repeated.
   */
  public void remove() throws IOException {
    if (files.exists(SystemdClient.UNIT_DIRECTORY + UNIT)) {
      systemd.disable(UNIT);
      files.remove(SystemdClient.UNIT_DIRECTORY + UNIT);
    }
    files.remove(RULES_FILE);
    load(DELETE_TABLE);
  }

  /** Returns a script that replaces the table atomically. */
  public static String rules(SortedSet<IpAddress> nodes) {
    return DELETE_TABLE
        + "table inet personal_containers {\n"
        + set("nodes4", "ipv4_addr", nodes.stream().filter(IpAddress::isIpv4).toList())
        + set("nodes6", "ipv6_addr", nodes.stream().filter(node -> !node.isIpv4()).toList())
        + INTERNAL
        + PREROUTING
        + INPUT
        + FORWARD
        + OUTPUT
        + "}\n";
  }

  private static String set(String name, String type, List<IpAddress> nodes) {
    String all = nodes.stream().map(IpAddress::value).collect(Collectors.joining(", "));
    String elements = nodes.isEmpty() ? "" : " elements = { " + all + " };";
    return "  set " + name + " { type " + type + ";" + elements + " }\n";
  }

  /** Returns the allowed addresses, or empty if the table is missing or was modified manually. */
  public Optional<SortedSet<IpAddress>> read() throws IOException {
    return table().filter(this::isUnmodified).map(FirewallTable::nodes);
  }

  /** Until this agent has loaded the rules, only their number can be compared. */
  private boolean isUnmodified(FirewallTable table) {
    return loadedRules
        .map(loaded -> loaded.equals(table.definitions()))
        .orElse(table.ruleCount() == RULE_COUNT);
  }

  private Optional<FirewallTable> table() throws IOException {
    return switch (runner.run(TIMEOUT, LIST_TABLE)) {
      case CommandRunner.Exited(int exitCode, String output, String stderr) when exitCode == 0 ->
          FirewallTable.parse(output);
      case CommandRunner.Exited(int exitCode, String output, String stderr)
          when stderr.contains("No such file or directory") ->
          Optional.empty();
      case CommandRunner.Exited(int exitCode, String output, String stderr) ->
          emptyIfUnsupported("cannot list the nftables rules: " + stderr.strip());
      case CommandRunner.Failed failed -> emptyIfUnsupported(failed.reason());
    };
  }

  /** A kernel without nf_tables cannot have the table. On any other kernel the state is unknown. */
  private Optional<FirewallTable> emptyIfUnsupported(String reason) throws IOException {
    if (new KernelModules(files).isKnownMissing("nf_tables")) {
      return Optional.empty();
    }
    throw new IOException(reason);
  }

  /**
   * The agent's nftables table, as nft lists it.
   *
   * @param definitions the chains and rules; other versions of nft can format them differently
   * @param nodes the allowed addresses
   */
  public record FirewallTable(List<JsonNode> definitions, SortedSet<IpAddress> nodes) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public FirewallTable {
      definitions = List.copyOf(definitions);
      nodes = SortedCopies.copy(nodes);
    }

    /** Returns empty if a set contains an element that is not a single address. */
    public static Optional<FirewallTable> parse(String json) throws IOException {
      JsonNode objects = JSON.readTree(json).path("nftables");
      return InvalidValueException.ifValid(
          () -> new FirewallTable(parseDefinitions(objects), nodes(objects)));
    }

    private static List<JsonNode> parseDefinitions(JsonNode objects) {
      List<JsonNode> definitions = new ArrayList<>();
      for (JsonNode object : objects) {
        if (object.has("chain") || object.has("rule")) {
          object.forEach(FirewallTable::dropHandle);
          definitions.add(object);
        }
      }
      return definitions;
    }

    /** Handles change each time the table is loaded. */
    private static void dropHandle(JsonNode entry) {
      if (entry instanceof ObjectNode fields) {
        fields.remove("handle");
      }
    }

    private static SortedSet<IpAddress> nodes(JsonNode objects) {
      TreeSet<IpAddress> nodes = new TreeSet<>();
      for (JsonNode object : objects) {
        for (JsonNode element : object.path("set").path("elem")) {
          nodes.add(new IpAddress(element.asText()));
        }
      }
      return nodes;
    }

    long ruleCount() {
      return definitions.stream().filter(entry -> entry.has("rule")).count();
    }
  }
}
