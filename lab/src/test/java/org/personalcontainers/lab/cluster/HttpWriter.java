package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealNode;

/**
 * Adds numbered items to an app, both on its Compose host and in the cluster, and records which
 * side has acknowledged each.
 *
 * @param path lists the items for a GET, and adds one for a POST
 * @param login the options for curl
 */
record HttpWriter(
    RealNode client,
    String domain,
    String source,
    List<RealNode> nodes,
    String path,
    String login) {
  private static final String LOOP =
      """
      n=0
      post() {
        side=$1; shift; n=$((n + 1))
        curl -ksf --connect-timeout 1 -m 10 -o /dev/null $login -H 'Content-Type: application/json' \\
          -d "{\\"title\\": \\"item-$n\\", \\"name\\": \\"item-$n\\", \\"color\\": \\"#000000\\"}" "$@" &&
          echo "$side $(date +%s) item-$n" >> /root/$domain.log
      }
      until [ -e /root/$domain.stop ]; do
        post source "$source$path"
        for node in $nodes; do ! post cluster --resolve "$domain:443:$node" "https://$domain$path" || break; done
        sleep 0.5
      done
      rm /root/$domain.stop
      """;

  /** An acknowledged item. */
  record Write(boolean inCluster, long epochSecond, String item) {}

  void start() {
    String addresses = nodes.stream().map(RealNode::address).collect(Collectors.joining(" "));
    client.output(
        "env",
        "domain=" + domain,
        "source=" + source,
        "nodes=" + addresses,
        "path=" + path,
        "login=" + login,
        "sh",
        "-c",
        "touch /root/$domain.log; setsid -f sh -c \"$0\" > /dev/null 2>&1",
        LOOP);
  }

  void stop() {
    client.shell(
        "touch /root/%s.stop; while [ -e /root/%1$s.stop ]; do sleep 0.2; done".formatted(domain));
  }

  List<Write> writes() {
    return client
        .output("cat", "/root/" + domain + ".log")
        .lines()
        .map(line -> line.split(" ", -1))
        .map(fields -> new Write(fields[0].equals("cluster"), Long.parseLong(fields[1]), fields[2]))
        .toList();
  }

  /** Waits until that side acknowledges another write. */
  void awaitWrite(boolean inCluster) {
    int before = writes().size();
    Await.until(
        Duration.ofMinutes(4),
        domain + " to take a write " + (inCluster ? "in the cluster" : "on the source"),
        () -> writes().stream().skip(before).anyMatch(write -> write.inCluster() == inCluster));
  }

  /** Returns the time between the last write on the source and the first in the cluster. */
  Duration downtime() {
    List<Write> all = writes();
    int first = all.indexOf(all.stream().filter(Write::inCluster).findFirst().orElseThrow());
    return Duration.ofSeconds(all.get(first).epochSecond() - all.get(first - 1).epochSecond());
  }

  void assertNothingLost() {
    List<Write> all = writes();
    assertEquals(
        List.of(),
        all.stream()
            .dropWhile(write -> !write.inCluster())
            .filter(write -> !write.inCluster())
            .toList(),
        "the source has taken writes after the cluster");
    String list =
        "curl -ksf -m 30 %s --resolve %s:443:%s 'https://%2$s%s?limit=100000'"
            .formatted(login, domain, nodes.getFirst().address(), path);
    AtomicReference<CommandResult> stored = new AtomicReference<>();
    Await.until(
        Duration.ofMinutes(4),
        domain + " to list its items",
        () -> {
          stored.set(client.run("sh", "-c", list));
          return Objects.requireNonNull(stored.get()).ok();
        });
    String items = Objects.requireNonNull(stored.get()).out();
    assertEquals(
        List.of(),
        all.stream().filter(write -> !items.contains('"' + write.item() + '"')).toList(),
        "lost writes");
    System.out.println(domain + " has all " + all.size() + " acknowledged writes");
  }
}
