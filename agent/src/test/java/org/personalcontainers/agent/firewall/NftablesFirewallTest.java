package org.personalcontainers.agent.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.agent.host.LinuxHost;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.value.IpAddress;

class NftablesFirewallTest {
  private static final String RULE =
      ", {\"rule\": {\"chain\": \"input\", \"handle\": 7, \"expr\": [{\"drop\": null}]}}";

  private static final SortedSet<IpAddress> NODES =
      new TreeSet<>(Set.of(new IpAddress("10.0.0.1")));

  private static final SortedSet<IpAddress> DUAL_STACK_NODES =
      new TreeSet<>(
          Set.of(new IpAddress("10.0.0.1"), new IpAddress("10.0.0.2"), new IpAddress("fd00::1")));

  private static final String FILE = "/var/lib/personal-containers/agent/firewall.nft";

  /** Rules without the forward chain. */
  private static final String OLDER_RULES =
      """
      table inet personal_containers
      delete table inet personal_containers
      table inet personal_containers {
        set nodes4 { type ipv4_addr; elements = { 10.0.0.1, 10.0.0.2 }; }
        set nodes6 { type ipv6_addr; elements = { fd00::1 }; }
        chain input {
          type filter hook input priority filter - 5; policy accept;
          iif "lo" accept
          ct state established,related accept
          ip saddr @nodes4 accept
          ip6 saddr @nodes6 accept
          tcp dport { 2377, 7672-7673, 7946, 24007-24008, 49152-60999 } drop
          udp dport { 4789, 7946 } drop
        }
      }
      """;

  private static String table(int rules) {
    return """
    {"nftables": [{"metainfo": {"version": "1.1.3"}},
    {"table": {"family": "inet", "name": "personal_containers", "handle": 5}},
    {"set": {"family": "inet", "name": "nodes4", "elem": ["10.0.0.1", "10.0.0.2"]}},
    {"set": {"family": "inet", "name": "nodes6", "elem": ["fd00::1"]}},
    {"chain": {"family": "inet", "name": "input"}}%s]}
    """
        .formatted(RULE.repeat(rules));
  }

  /** Returns a fake nft whose table always has the given number of rules. */
  private static CommandRunner nft(int rules, List<String> loaded) {
    return (_, argv, input) -> {
      if (argv.contains("-f")) {
        loaded.add(input);
      }
      return new CommandRunner.Exited(0, argv.contains("list") ? table(rules) : "", "");
    };
  }

  private static Optional<SortedSet<IpAddress>> read(String json) throws IOException {
    CommandRunner nft = (_, _, _) -> new CommandRunner.Exited(0, json, "");
    return new NftablesFirewall(new NodeFileSystem(Path.of("/")), nft).read();
  }

  @Test
  void readsIpv4AndIpv6Addresses() throws IOException {
    assertEquals(Optional.of(DUAL_STACK_NODES), read(table(NftablesFirewall.RULE_COUNT)));
  }

  @Test
  void ruleCountMatchesGeneratedRules() {
    String rules = NftablesFirewall.rules(NODES);
    long written =
        rules
            .lines()
            .filter(line -> line.matches(".* (accept|drop|jump internal|tcp reset)"))
            .count();
    assertEquals(NftablesFirewall.RULE_COUNT, written);
  }

  /** NAT would give the container its node's address, which the other nodes trust. */
  @Test
  void dropsContainerTrafficToInternalPorts() {
    String rules = NftablesFirewall.rules(NODES);
    String forward = rules.substring(rules.indexOf("hook forward"));
    for (String match : List.of("ip daddr @nodes4", "ip6 daddr @nodes6", "oifname != \"br-*\"")) {
      assertTrue(forward.contains(match + " jump internal"), rules);
    }
  }

  @Test
  void ignoresTableWithOutdatedRules() throws IOException {
    assertEquals(Optional.empty(), read(table(6)));
  }

  @Test
  void ignoresFlushedTable() throws IOException {
    assertEquals(Optional.empty(), read(table(0)));
  }

  /** This also applies if the table has been flushed. */
  @Test
  void refreshRegeneratesOutdatedRulesForSameNodes(@TempDir Path root) throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    files.write(FILE, OLDER_RULES);
    List<String> loaded = new ArrayList<>();
    NftablesFirewall firewall = new NftablesFirewall(files, nft(0, loaded));
    firewall.refresh();
    firewall.refresh();
    String rules = NftablesFirewall.rules(DUAL_STACK_NODES);
    assertEquals(Optional.of(rules), files.read(FILE));
    assertEquals(List.of(rules, rules), loaded);
  }

  /** The agent still starts, and logs the name of the file. */
  @Test
  void refreshFailsOnInvalidSavedAddress(@TempDir Path root) throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    files.write(FILE, OLDER_RULES.replace("10.0.0.2", "pi2"));
    NftablesFirewall firewall = new NftablesFirewall(files, nft(0, new ArrayList<>()));
    IOException thrown = assertThrows(IOException.class, firewall::refresh);
    assertTrue(String.valueOf(thrown.getMessage()).startsWith(FILE), thrown::toString);
  }

  /** For example, a full disk can prevent the cloud-init update. */
  @Test
  void refreshLoadsRulesDespiteOtherFailures(@TempDir Path root) throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    files.write(FILE, NftablesFirewall.rules(NODES));
    files.createDirectories("/etc/hosts"); // Makes reading the hosts file fail.
    List<String> loaded = new ArrayList<>();
    CommandRunner nft = nft(NftablesFirewall.RULE_COUNT, loaded);
    LinuxHost host = new LinuxHost(root, nft, Duration.ZERO, (_, _) -> {});
    assertThrows(IOException.class, host::refresh);
    assertEquals(List.of(NftablesFirewall.rules(NODES)), loaded);
  }

  /** There may be no manager to dispatch the step. */
  @Test
  void refreshReloadsSavedRulesWhateverTheTableState(@TempDir Path root) throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    List<String> loaded = new ArrayList<>();
    new NftablesFirewall(files, nft(NftablesFirewall.RULE_COUNT, loaded)).write(NODES);
    for (int rules : List.of(0, NftablesFirewall.RULE_COUNT - 1, NftablesFirewall.RULE_COUNT + 1)) {
      new NftablesFirewall(files, nft(rules, loaded)).refresh();
    }
    assertEquals(Collections.nCopies(4, NftablesFirewall.rules(NODES)), loaded);
  }

  @Test
  void refreshLoadsNothingAfterRemoval(@TempDir Path root) throws IOException {
    List<String> loaded = new ArrayList<>();
    NftablesFirewall firewall = new NftablesFirewall(new NodeFileSystem(root), nft(0, loaded));
    firewall.write(NODES);
    firewall.remove();
    loaded.clear();
    firewall.refresh();
    assertEquals(List.of(), loaded);
  }

  /** The manager would observe active rules and never enable them for the next boot. */
  @Test
  void refreshSkipsRulesWhoseUnitWasNotEnabled(@TempDir Path root) throws IOException {
    NodeFileSystem files = new NodeFileSystem(root);
    CommandRunner broken =
        (_, argv, _) -> new CommandRunner.Exited(argv.contains("enable") ? 1 : 0, "", "");
    assertThrows(IOException.class, () -> new NftablesFirewall(files, broken).write(NODES));
    List<String> loaded = new ArrayList<>();
    new NftablesFirewall(files, nft(0, loaded)).refresh();
    assertEquals(List.of(), loaded);
  }

  /** The number of rules and the addresses are unchanged. */
  @Test
  void detectsReplacedRuleAndRefreshRestoresIt(@TempDir Path root) throws IOException {
    String loaded = table(NftablesFirewall.RULE_COUNT);
    String opened = loaded.replaceFirst("drop", "accept");
    String[] kernel = {""};
    CommandRunner nft =
        (_, argv, _) -> {
          if (argv.contains("-f")) {
            kernel[0] = loaded;
          }
          return new CommandRunner.Exited(0, argv.contains("list") ? kernel[0] : "", "");
        };
    NftablesFirewall firewall = new NftablesFirewall(new NodeFileSystem(root), nft);
    firewall.write(NODES);
    kernel[0] = loaded.replace("\"handle\": 7", "\"handle\": 9");
    assertTrue(firewall.read().isPresent(), "a reload changes only the handles");
    kernel[0] = opened;
    assertEquals(Optional.empty(), firewall.read());
    new NftablesFirewall(new NodeFileSystem(root), nft).refresh();
    assertEquals(loaded, kernel[0]);
  }

  /** In this case nft fails without reporting whether the table exists. */
  @Test
  void nftFailureMeansNoTableOnlyWithoutKernelSupport(@TempDir Path root) throws IOException {
    Path modules = Files.createDirectories(root.resolve("lib/modules/6.12.1"));
    Path kernel = Files.createDirectories(root.resolve("proc/sys/kernel"));
    Files.writeString(kernel.resolve("osrelease"), "6.12.1\n");
    String stderr = "netlink: Error: cache initialization failed: Protocol not supported\n";
    CommandRunner nft = (_, _, _) -> new CommandRunner.Exited(1, "", stderr);
    NftablesFirewall firewall = new NftablesFirewall(new NodeFileSystem(root), nft);
    assertThrows(IOException.class, firewall::read, "kernel support is unknown");
    Files.writeString(modules.resolve("modules.dep"), "net/netfilter/nf_tables.ko.xz:\n");
    assertThrows(IOException.class, firewall::read, "the kernel supports nftables");
    Files.writeString(modules.resolve("modules.dep"), "drivers/net/vxlan/vxlan.ko.xz:\n");
    assertEquals(Optional.empty(), firewall.read());
  }

  /** For example, after {@code nft add element ... { 10.0.0.9 comment "mine" }}. */
  @Test
  void ignoresTableWithManuallyAddedElement() throws IOException {
    String commented = "{\"elem\": {\"val\": \"10.0.0.9\", \"comment\": \"mine\"}}";
    String json = table(NftablesFirewall.RULE_COUNT).replace("\"10.0.0.2\"", commented);
    assertEquals(Optional.empty(), read(json));
  }
}
