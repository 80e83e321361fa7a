package org.personalcontainers.agent.block;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.status.BrickFence;
import org.personalcontainers.core.value.BlockVolumeName;
import org.personalcontainers.core.value.IpAddress;

/**
 * Enforces a fence with an nftables table of its own. It covers all brick ports, because a brick
 * gets another port whenever it starts. It does not use glusterd, whose lock can block for minutes.
 */
final class BrickFirewall {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String RULES_FILE = "/var/lib/personal-containers/agent/fence.nft";
  private static final String DROP_IN =
      SystemdClient.UNIT_DIRECTORY + "glusterd.service.d/personal-containers-fence.conf";
  private static final String TABLE = "personal_containers_fence";
  private static final int FIRST_PORT = 24009;
  private static final int LAST_PORT = 24135;
  private static final Pattern BRICK_PORT = Pattern.compile("--brick-port (\\d+)");
  private static final String DELETE_TABLE =
      "table inet %s\ndelete table inet %1$s\n".formatted(TABLE);

  /** glusterd starts the bricks, so none starts without the fence. */
  private static final String DROP_IN_TEXT =
      """
      # Written by the Personal Containers agent; changes are overwritten.
      [Unit]
      After=nftables.service
      [Service]
      ExecStartPre=/bin/sh -c '[ ! -e %s ] || /usr/sbin/nft -f %1$s'
      """
          .formatted(RULES_FILE);

  private final NodeFileSystem files;
  private final CommandRunner runner;

  BrickFirewall(NodeFileSystem files, CommandRunner runner) {
    this.files = files;
    this.runner = runner;
  }

  /** Saves the rules for the next boot, and then loads them. */
  void write(BrickFence fence) throws IOException {
    String rules = DELETE_TABLE;
    if (fence.nodes().isEmpty()) {
      files.remove(RULES_FILE);
    } else {
      rules += table(fence);
      files.write(DROP_IN, DROP_IN_TEXT);
      files.write(RULES_FILE, rules);
    }
    runner.runChecked(TIMEOUT, List.of("nft", "-f", "-"), rules);
  }

  /**
   * The output chain resets a brick's own socket at its next keepalive probe. It also keeps this
   * node away from a fenced node's brick, which that node can still lock and write to. That brick
   * therefore counts as outdated, and is overwritten by the heal.
   */
  private static String table(BrickFence fence) {
    return """
    table inet %s {
      set allowed { type ipv4_addr; elements = { %s } }
      set refused { type inet_service; timeout 5s; }
      chain input {
        type filter hook input priority filter - 10; policy accept;
        iif "lo" accept
        ip saddr @allowed accept
        tcp dport %d-%d reject with tcp reset
      }
      chain output {
        type filter hook output priority filter - 10; policy accept;
        oif "lo" accept
        ip daddr @allowed accept
        tcp flags & rst == rst accept
        tcp sport %3$d-%4$d reject with tcp reset
        tcp dport %3$d-%4$d reject with tcp reset
        tcp flags & (syn | ack) == syn tcp dport @refused reject with tcp reset
      }
    }
    """
        .formatted(TABLE, String.join(", ", allowed(fence)), FIRST_PORT, LAST_PORT);
  }

  private static List<String> allowed(BrickFence fence) {
    return Stream.concat(Stream.of("127.0.0.1"), fence.allowed().stream().map(IpAddress::value))
        .toList();
  }

  /**
   * Refuses new connections to the glusterd of the fenced nodes for the next 5 s. A new Gluster
   * client asks it for a brick's port, and would wait until a connection to a dead node times out.
   * The rule expires because the peers must reconnect when the node returns. If the command fails,
   * the client only starts more slowly.
   */
  void refuseGlusterdBriefly() {
    // Adding an element again does not renew it, and only an existing one can be deleted.
    String element = "element inet " + TABLE + " refused { 24007 }";
    runner.run(TIMEOUT, List.of("nft", "add %1$s; delete %1$s; add %1$s".formatted(element)));
  }

  boolean isLoaded() {
    return runner
        .run(TIMEOUT, List.of("nft", "list", "chain", "inet", TABLE, "input"))
        .output()
        .filter(rules -> rules.contains("reject"))
        .isPresent();
  }

  /**
   * Closes the connections from other addresses to the block store's brick, and returns whether
   * they are gone. If the kernel cannot close them, they end at their next keepalive probe.
   */
  boolean disconnect(BrickFence fence) throws IOException {
    String process = "glusterfsd .*--volfile-id " + BlockVolumeName.STORE + "[.]";
    if (!(runner.run(TIMEOUT, List.of("pgrep", "-af", process))
            instanceof CommandRunner.Exited(int code, String bricks, _))
        || code > 1) {
      throw new IOException("cannot list the brick processes");
    }
    for (String port : BRICK_PORT.matcher(bricks).results().map(match -> match.group(1)).toList()) {
      if (Integer.parseInt(port) < FIRST_PORT || Integer.parseInt(port) > LAST_PORT) {
        throw new IOException(
            "the brick of volume %s listens on port %s, which the fence does not cover; reboot this node"
                .formatted(BlockVolumeName.STORE, port));
      }
      String filter =
          "sport = :"
              + port
              + " and not dst 127.0.0.0/8"
              + allowed(fence).stream()
                  .map(address -> " and not dst " + address)
                  .collect(Collectors.joining());
      runner.run(TIMEOUT, List.of("ss", "-HtnK", "state", "established", filter));
      if (runner
          .runChecked(TIMEOUT, List.of("ss", "-Htn", "state", "established", filter))
          .lines()
          .anyMatch(BrickFirewall::isRemote)) {
        return false;
      }
    }
    return true;
  }

  /** A line of ss ends with the local and the remote address. They are equal within a node. */
  private static boolean isRemote(String line) {
    return !line.strip().matches(".* (\\S+):\\d+ +\\1:\\d+");
  }
}
