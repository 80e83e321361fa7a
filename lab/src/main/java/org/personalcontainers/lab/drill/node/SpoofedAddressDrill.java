package org.personalcontainers.lab.drill.node;

import java.util.List;
import java.util.Set;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.cluster.LabBootstrapper;
import org.personalcontainers.lab.drill.harness.ChecksumWriter;
import org.personalcontainers.lab.drill.harness.Drill;
import org.personalcontainers.lab.drill.harness.DrillContext;
import org.personalcontainers.lab.real.RealNode;

/**
 * A machine on the LAN takes the address of a node that is off, and so passes the firewall. Gluster
 * must refuse it unless it has the key of a current node.
 */
public final class SpoofedAddressDrill implements Drill {
  private static final NodeName NODE = new NodeName("pi4");
  private static final NodeName INTRUDER = new NodeName("intruder");
  private static final String NODE_CREDENTIALS =
      "cat /etc/ssl/glusterfs.pem /etc/ssl/glusterfs.key";
  private static final List<String> ALL_ACCESS = List.of("command", "mount", "brick");

  /**
   * Prints each kind of access that works: a Gluster command, a mount, and a connection to a brick
   * that bypasses glusterd.
   */
  private static final String ATTEMPT =
      """
      credentials=$1 ca=$2 server=$3 port=$4 brick=$5
      rm -f /etc/ssl/glusterfs.* /var/lib/glusterd/secure-access
      tls=off
      if [ -n "$credentials" ]; then
        tls=on
        echo "$credentials" > /etc/ssl/glusterfs.key
        openssl x509 -in /etc/ssl/glusterfs.key -out /etc/ssl/glusterfs.pem || exit
        echo "$ca" > /etc/ssl/glusterfs.ca
        touch /var/lib/glusterd/secure-access
      fi
      printf '%s\\n' 'volume brick' 'type protocol/client' 'option transport-type tcp' \\
        "option remote-host $server" "option remote-port $port" "option remote-subvolume $brick" \\
        "option transport.socket.ssl-enabled $tls" end-volume > /run/brick.vol
      try() {
        name=$1; shift
        mkdir -p "/mnt/$name"
        timeout -s KILL 10 glusterfs -N "$@" "/mnt/$name" &
        client=$!
        while kill -0 $client && ! grep -q secret "/mnt/$name/secret"; do sleep 0.2; done
        grep -q secret "/mnt/$name/secret" && echo "$name"
        umount --lazy "/mnt/$name"
        wait
      }
      timeout 10 gluster --remote-host="$server" volume list | grep -qx docker && echo command &
      try mount --volfile-server="$server" --volfile-id=docker &
      try brick --volfile=/run/brick.vol &
      wait
      """;

  @Override
  public String name() {
    return "spoofed-address";
  }

  @Override
  public String description() {
    return "take a node's address; Gluster must accept only the key of a current node";
  }

  @Override
  public void run(DrillContext context) {
    context.ensureFourthNode();
    context.lab().up(context.nodes().size(), List.of(INTRUDER));
    RealNode pi1 = context.node("pi1");
    RealNode node = context.node(NODE.value());
    pi1.shell("echo secret > /opt/docker/secret && sync /opt/docker/secret");
    try (ChecksumWriter writer = ChecksumWriter.start(pi1)) {
      String user = userCredentials(pi1);
      String removed = node.shell(NODE_CREDENTIALS);
      reinstall(context, pi1);
      String current = node.shell(NODE_CREDENTIALS);
      context.lab().kill(List.of(NODE));

      takeAddress(context, node.address());
      expect(context, "the key of the current " + NODE, current, ALL_ACCESS);
      expect(context, "no certificate", "", List.of());
      expect(context, "an admin's certificate", user, List.of());
      expect(context, "the key of the removed " + NODE, removed, List.of());
      expect(context, "the key of the current " + NODE + " again", current, ALL_ACCESS);
      context.lab().kill(List.of(INTRUDER));

      long startNanos = System.nanoTime();
      context.boot(NODE);
      writer.awaitWrites();
      writer.stop();
      context.awaitHealthy(startNanos, NODE + " is back");
      context.log("  " + writer.verify(node));
    }
  }

  private static String userCredentials(RealNode node) {
    return node.shell(
        """
        set -e
        pcctl user add intruder --role admin | sed -n 's/^ *code  *//p' |
          pcctl context add intruder https://%s:7670 >&2
        cat ~root/.config/pcctl/contexts/intruder/identity.pem
        rm -r ~root/.config/pcctl
        """
            .formatted(node.address()));
  }

  /** The new machine gets the name and the address of the removed one. */
  private static void reinstall(DrillContext context, RealNode operatorNode) {
    long startNanos = System.nanoTime();
    operatorNode.output("pcctl", "node", "rm", NODE.value(), "--yes");
    context.lab().wipe(NODE);
    new LabBootstrapper(context.lab()).writeJoinFiles();
    context.awaitHealthy(startNanos, NODE + " removed and reinstalled");
  }

  private static void takeAddress(DrillContext context, String address) {
    RealNode intruder = context.node(INTRUDER.value());
    intruder.shell("systemctl stop glusterd && ip address add " + address + "/32 dev eth0");
    for (RealNode node : context.nodes()) {
      intruder.shell(
          "echo %1$s %2$s >> /etc/hosts && ip route add %1$s dev eth0 src %3$s"
              .formatted(node.address(), node.name(), address));
    }
  }

  private static void expect(
      DrillContext context, String label, String credentials, List<String> expected) {
    RealNode server = context.node("pi1");
    String brick = server.output("pgrep", "-a", "-x", "glusterfsd");
    List<String> granted =
        context
            .node(INTRUDER.value())
            .output(
                "sh",
                "-c",
                ATTEMPT,
                "sh",
                credentials,
                server.output("cat", "/etc/ssl/glusterfs.ca"),
                server.address(),
                option(brick, "--brick-port"),
                option(brick, "--brick-name"))
            .lines()
            .toList();
    context.log("  with " + label + ": " + (granted.isEmpty() ? "refused" : "granted " + granted));
    context.check(Set.copyOf(granted).equals(Set.copyOf(expected)), "expected access: " + expected);
  }

  private static String option(String commandLine, String name) {
    List<String> words = List.of(commandLine.split("\\s+"));
    return words.get(words.indexOf(name) + 1);
  }
}
