package org.personalcontainers.agent.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.personalcontainers.core.doctor.SecretRedactor;
import org.personalcontainers.core.doctor.SupportFiles;
import org.personalcontainers.core.process.CommandRunner;

/**
 * Returns the redacted output of a fixed list of commands. None of them reads a key, the state of
 * the manager, or the environment or output of a container.
 */
public record SupportFilesEndpoint(CommandRunner runner) {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);
  private static final int MAX_FILE_CHARS = 100_000;
  private static final String JOURNAL =
      "journalctl --no-pager --quiet --output=short-iso --lines=1000 ";

  private static final Map<String, String> COMMANDS =
      Map.ofEntries(
          Map.entry(
              "versions.txt",
              "uname -a; grep PRETTY_NAME /etc/os-release; dpkg-query -W 'personal-containers-*' pcctl 'docker*' 'containerd*' 'glusterfs*' 'openjdk*' | awk 'NF > 1'"),
          Map.entry("agent.log", JOURNAL + "--unit=personal-containers-agent"),
          Map.entry("manager.log", JOURNAL + "--unit=personal-containers-manager"),
          // The unit can also have the output of containers, and debug lines quote API requests.
          Map.entry("docker.log", JOURNAL + "--identifier=dockerd | grep -v level=debug"),
          Map.entry("kernel.log", JOURNAL + "--dmesg --priority=warning"),
          Map.entry("glusterd.log", "tail -n 500 /var/log/glusterfs/glusterd.log"),
          Map.entry(
              "system.txt",
              "uptime; cat /proc/meminfo; df -hl -x overlay -x fuse.glusterfs; grep glusterfs /proc/mounts; systemctl --failed --no-pager"),
          Map.entry("network.txt", "ip -brief address; ip route; ss -lntup; cat /etc/resolv.conf"),
          Map.entry("firewall.txt", "nft list ruleset"),
          Map.entry(
              "containers.txt",
              "docker ps --all --format 'table {{.Names}}\\t{{.Image}}\\t{{.Status}}'; docker network ls"),
          Map.entry("swarm.txt", "docker node ls; docker service ls"),
          Map.entry("gluster.txt", "gluster peer status; gluster volume info"));

  public SupportFiles collect() {
    SecretRedactor redactor = new SecretRedactor(List.of());
    Map<String, CompletableFuture<String>> outputs = new TreeMap<>();
    COMMANDS.forEach((name, command) ->
        outputs.put(
            name, CompletableFuture.supplyAsync(() -> run(command), Thread::startVirtualThread)));
    SortedMap<String, String> files = new TreeMap<>();
    outputs.forEach((name, output) -> files.put(name, redactor.redact(output.join())));
    return new SupportFiles(files);
  }

  private String run(String command) {
    String bounded = "{ " + command + "; } 2>&1 | tail -c " + MAX_FILE_CHARS;
    return switch (runner.run(TIMEOUT, List.of("sh", "-c", bounded))) {
      case CommandRunner.Exited(int _, String out, String _) ->
          // A line that was cut could start with the rest of a secret.
          out.getBytes(UTF_8).length < MAX_FILE_CHARS ? out : out.substring(out.indexOf('\n') + 1);
      case CommandRunner.Failed failed -> failed.reason() + "\n";
    };
  }
}
