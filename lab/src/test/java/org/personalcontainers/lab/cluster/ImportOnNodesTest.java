package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.Parallel;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.testcontainers.containers.wait.strategy.Wait;

/** Moves apps from a host with Debian's docker compose to nodes that have none of their images. */
@RealNodes(
    value = 3,
    plainHosts = {"old", "client"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ImportOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(12);
  private static final String IMPORT_MINIFLUX =
      "pcctl stack import pi@old:miniflux --domain feeds.example.org --yes";

  /**
   * Changes data, breaks the connection or kills pcctl at the remote command that matches $CUT_AT.
   */
  private static final String SSH =
      """
      #!/bin/sh
      printf '%s\\n' "$*" | tail -1 | grep -qE "${CUT_AT:-^$}" || exec /usr/bin/ssh "$@"
      case $CUT in
        fail) exit 255 ;;
        change) /usr/bin/ssh -n pi@old "$CHANGE" && exec /usr/bin/ssh "$@" ;;
        after) /usr/bin/ssh "$@"; kill -9 $PPID ;;
        *) /usr/bin/ssh "$@" | { dd bs=64K count="$CUT"; kill -9 $PPID; } ;;
      esac
      """;

  private RealLab lab;
  private RealNode old;
  private RealNode pi1;
  private HttpWriter gitea;
  private HttpWriter miniflux;
  @AutoClose private ServiceContainers.Service registry;
  @AutoClose private ServiceContainers.Service backups;

  @BeforeAll
  void start(RealLab newLab) throws IOException {
    lab = newLab;
    old = lab.node("old");
    pi1 = lab.node("pi1");
    registry = ServiceContainers.create(lab, "registry");
    registry.withExposedPorts(5000).waitingFor(Wait.forHttp("/v2/")).start();
    backups = ServiceContainers.create(lab, "restic/rest-server");
    backups
        .withCommand("--path=/data", "--no-auth")
        .waitingFor(Wait.forLogMessage(".*start server.*", 1))
        .start();
    String configure =
        "mkdir -p /etc/docker; echo '{\"insecure-registries\": [\"%s:5000\"]}' > /etc/docker/daemon.json; sync -f /etc; systemctl restart docker"
            .formatted(registry.address());
    Parallel.forEach(lab.nodes(), node -> node.shell(configure));
    Parallel.<Runnable>forEach(List.of(this::startCluster, this::startComposeHost), Runnable::run);

    List<RealNode> nodes = LabStack.runningNodes(lab);

    String login = new ComposeHost(old).login();
    String source = "http://" + old.address();
    gitea =
        new HttpWriter(
            lab.node("client"),
            "git.example.org",
            source + ":3000",
            nodes,
            ComposeHost.LABELS,
            login);
    miniflux =
        new HttpWriter(
            lab.node("client"),
            "feeds.example.org",
            source + ":8080",
            nodes,
            "/v1/categories",
            "-u anna:secret-4711");
    for (HttpWriter writer : List.of(gitea, miniflux)) {
      writer.start();
      writer.awaitWrite(false);
    }
  }

  private void startCluster() {
    CatalogueCluster cluster = CatalogueCluster.bootstrap(lab);
    cluster.load("traefik");
    cluster.deploy("core", LabIngress.SMALL_POOL);
  }

  private void startComposeHost() {
    ComposeHost host = new ComposeHost(old);
    host.start(pi1);
    pi1.output(
        "sh", "-c", "printf %s \"$0\" > /usr/local/bin/ssh; chmod +x /usr/local/bin/ssh", SSH);
    ImageStore store = ImageStore.of(LabHome.fromEnvironment(), System.out::println);
    Stream.of("miniflux/miniflux", "postgres", "mariadb", "alpine/sqlite")
        .map(store::archive)
        .forEach(old::load);
    host.runScript("compose-projects.sh", registry.address() + ":5000/");
  }

  private CommandResult run(String script) {
    CommandResult result = pi1.runWithin(TIMEOUT, "sh", "-ec", "exec 2>&1; " + script);
    System.out.println(Instant.now() + " $ " + script + "\n" + result.out());
    return result;
  }

  private String succeed(String script) {
    CommandResult result = run(script);
    assertTrue(result.ok(), result.out());
    return result.text();
  }

  private void refuse(String script, String cause) {
    CommandResult result = run(script);
    assertFalse(result.ok(), script);
    assertTrue(result.out().contains(cause), result.out());
  }

  private long runningOnSource(String project) {
    return old.shell("docker ps -q --filter label=com.docker.compose.project=" + project)
        .lines()
        .count();
  }

  /** The large file changes in place, like that of a database, and keeps its size and its time. */
  @Test
  @Order(1)
  void guideImportsGitea() throws IOException {
    String change =
        "cd gitea/data; sudo touch -r large ../time; sudo dd if=/dev/urandom of=large bs=8K count=9 seek=777 conv=notrunc status=none; sudo touch -r ../time large; sudo rm first; echo new | sudo tee first >&2";
    String command = "pcctl stack import pi@old:gitea --domain git.example.org";
    for (String step :
        new GuideRunner(List.of("move-from-compose.md"), pi1, Map.of(command, "y\n")).commands()) {
      succeed(
          "export CUT=change CUT_AT=' sh stop ' CHANGE='"
              + change
              + "'; "
              + "echo y | script -qec '"
              + step
              + "' /dev/null > /root/terminal || failed=1; tr '\\r' '\\n' < /root/terminal | grep -v '\\] .* of ' | grep .; exit ${failed:-0}");
    }

    gitea.awaitWrite(true);
    System.out.println("Downtime with 1 GiB: " + gitea.downtime());
    gitea.assertNothingLost();
    assertEquals(
        old.shell("md5sum < /home/pi/gitea/data/large"),
        succeed("pcctl stack exec gitea server sh -c 'md5sum < large; rm large'"));
    assertEquals(
        "new\nold",
        succeed("pcctl stack exec gitea server cat first second"),
        "a hard link was replaced");
    assertEquals(0, runningOnSource("gitea"));
  }

  private void cut(String how, String command) {
    assertFalse(run("CUT=%s CUT_AT=' sh %s' %s".formatted(how, command, IMPORT_MINIFLUX)).ok());
    refuse("pcctl stack start miniflux", "is being imported");
    assertEquals("", pi1.shell("docker service ls -q --filter name=miniflux"));
  }

  /** Each command repeats the one that was cut before it. */
  @Test
  @Order(2)
  void importThatIsCutInEachPhaseLosesNothing() {
    cut("100", "send .* draft");
    miniflux.awaitWrite(false);

    cut("after", "stop ");
    old.reboot();
    assertEquals(0, runningOnSource("miniflux") + runningOnSource("gitea"), "after a reboot");

    cut("fail", "send .* verified");
    miniflux.awaitWrite(false);

    cut("3", "send .* verified");
    cut("after", "send .* verified");
    assertEquals(0, runningOnSource("miniflux"));

    succeed(
        IMPORT_MINIFLUX
            + " & until docker service ls | grep -q miniflux_db; do kill -0 $!; sleep 0.2; done; kill -9 $!");
    succeed(IMPORT_MINIFLUX);

    miniflux.awaitWrite(true);
    miniflux.assertNothingLost();
    assertEquals(0, runningOnSource("miniflux"));
    refuse(
        IMPORT_MINIFLUX.replace("feeds", "other") + " --name second",
        "an earlier import has stopped");
  }

  @Test
  @Order(3)
  void writesSurvivePowerCut() {
    Set<NodeName> hosts = new TreeSet<>();
    for (RealNode node : LabStack.runningNodes(lab)) {
      if (!(new LabStack(lab, "gitea").container(node, "server")
              + new LabStack(lab, "miniflux").container(node, "db"))
          .isEmpty()) {
        hosts.add(node.name());
      }
    }
    assertFalse(hosts.isEmpty());

    for (NodeName host : hosts) {
      ClusterHealthCheck.await(lab, TIMEOUT);
      lab.kill(List.of(host));
      gitea.awaitWrite(true);
      miniflux.awaitWrite(true);
      lab.boot(host, BrickDiskState.ATTACHED);
    }

    ClusterHealthCheck.await(lab, TIMEOUT);
    gitea.assertNothingLost();
    miniflux.assertNothingLost();
  }

  @Test
  @Order(4)
  void writesSurviveRestore() {
    gitea.stop();
    miniflux.stop();
    succeed("pcctl backup init rest:http://" + backups.address() + ":8000/");

    for (String stack : List.of("gitea", "miniflux")) {
      succeed(
          "pcctl backup run %s; pcctl stack rm %1$s --volumes --yes; pcctl backup restore %1$s --yes"
              .formatted(stack));
    }

    gitea.assertNothingLost();
    miniflux.assertNothingLost();
  }

  @Test
  @Order(5)
  void movesEveryKindOfMountAndDumpsAndGoesBack() {
    String postgres = "psql -qAt -U postgres notes -c";
    String mariadb = "mariadb -NB -uroot -psecret-0815 notes -e";
    old.outputWithin(
        TIMEOUT,
        "sh",
        "-ec",
        """
        cd /home/pi/notes; docker compose start
        docker compose exec -T app sh -c 'echo a > /notes/a; chown 70:71 /notes/a; echo b > /cache/b; echo c > /state.txt'
        fill="create table t (n int); insert into t values (42)"
        until docker compose exec -T postgres pg_isready -h 127.0.0.1; do sleep 1; done
        docker compose exec -T postgres %s "$fill"
        until docker compose exec -T mariadb %s "$fill"; do sleep 1; done
        """
            .formatted(postgres, mariadb));
    String command =
        "echo correct-horse | pcctl stack import anna@old:/home/pi/notes --sudo-password-stdin --dump --storage db=local --yes";

    succeed(command);

    assertEquals(
        "built\nhello\nfixed\n70:71\nb\nc",
        succeed(
            "pcctl stack exec notes app sh -c 'cat /built; echo $GREETING; cat /fixed.conf; stat -c %u:%g /notes/a; cat /cache/b /state.txt'"));
    assertEquals(
        "42", succeed("pcctl stack exec notes postgres " + postgres + " 'select n from t'"));
    assertEquals("42", succeed("pcctl stack exec notes mariadb " + mariadb + " 'select n from t'"));

    succeed("pcctl stack rm notes --yes; ssh pi@old 'sudo sh /var/lib/pcctl-import/notes/*.sh'");
    assertEquals(3, runningOnSource("notes"));
    assertEquals(
        "{on-failure 3}",
        old.shell(
            "docker inspect -f '{{with .HostConfig.RestartPolicy}}{{printf \"{%s %v}\" .Name .MaximumRetryCount}}{{end}}' notes-app-1"));
    refuse(command, "would overwrite");
  }

  @Test
  @Order(6)
  void leftoverMarkerIsNoFinishedImportAndCanAlwaysBeRemoved() {
    old.shell(
        """
        mkdir /home/pi/tiny; cd /home/pi/tiny
        echo 'services: {app: {image: "%s:5000/postgres:17", entrypoint: [sleep, 1d], stop_signal: SIGKILL}}' > compose.yml
        docker compose up --detach
        """
            .formatted(registry.address()));
    String command = "pcctl stack import pi@old:tiny --yes";
    succeed(command + " && pcctl stack rm tiny --volumes --yes");
    succeed(
        "ssh pi@old cat tiny/compose.yml > /root/tiny.yml; pcctl stack deploy /root/tiny.yml --yes");

    refuse(command, "an earlier import has stopped");

    old.shell("cd /home/pi/tiny && docker compose down && sh /var/lib/pcctl-import/tiny/*.sh");
    assertEquals("", old.shell("find /var/lib/pcctl-import/tiny -name '*.sh'"));
  }

  /** The service that joins comes first in the file and by its name. */
  @Test
  @Order(7)
  void importsServicesThatShareNetworkAndGoesBack() {
    old.shell(
        """
        mkdir /home/pi/pair; cd /home/pi/pair
        cat > compose.yml <<'END'
        x-idle: &idle {image: "%s:5000/postgres:17", entrypoint: [sleep, 1d], stop_signal: SIGKILL}
        services:
          app: {<<: *idle, network_mode: "service:vpn", volumes: ["data:/data"]}
          vpn: {<<: *idle}
        volumes: {data: {}}
        END
        docker compose up --detach
        docker compose exec -T app sh -c 'echo kept > /data/file'
        """
            .formatted(registry.address()));

    succeed("pcctl stack import pi@old:pair --yes");

    assertEquals("kept", succeed("pcctl stack exec pair app cat /data/file"));
    assertEquals(
        succeed("pcctl stack exec pair vpn readlink /proc/self/ns/net"),
        succeed("pcctl stack exec pair app readlink /proc/self/ns/net"));
    succeed("pcctl stack rm pair --yes; ssh pi@old 'sudo sh /var/lib/pcctl-import/pair/*.sh'");
    assertEquals(2, runningOnSource("pair"));
  }
}
