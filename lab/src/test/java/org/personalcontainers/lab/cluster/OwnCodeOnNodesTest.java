package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.core.api.storage.BackupMessages;
import org.personalcontainers.core.api.workload.JobList;
import org.personalcontainers.core.health.FindingCode;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.lab.image.ImageStore;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.BrickDiskState;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.LabHome;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.vm.BusyboxImage;

/** Builds an app with scheduled jobs on a node, and cuts the power of the leader. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnCodeOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String CHUNKS = "/opt/docker/private/.images/chunks";
  private static final String PROJECT =
      """
      mkdir -p /root/blog/static && cd /root/blog
      head -c 30M /dev/urandom > large
      echo one > index.html
      echo old > static/page
      cat > Dockerfile <<'END'
      FROM busybox:lab
      COPY large /large
      COPY index.html /www/
      STOPSIGNAL SIGKILL
      CMD ["busybox", "httpd", "-f", "-h", "/www"]
      END
      cat > compose.yml <<'END'
      x-external-host-names: [blog.lab.test]
      services:
        application:
          build: .
          volumes: [./static:/www/static]
      END
      cat > jobs.yml <<'END'
      services:
        tick:
          build: {context: .}
          command: [sh, -c, "busybox date +%s >> /out/ticks; busybox sync /out/ticks"]
          volumes: [./out:/out]
          x-schedule: "* * * * *"
        slow:
          build: .
          command: [sleep, "70"]
          x-schedule: "* * * * *"
        yearly:
          build: .
          command: [cat, /out/input]
          volumes: [./out:/out]
          x-schedule: {cron: "0 3 1 1 *", time_zone: Europe/Berlin}
      END
      """;

  private RealLab lab;
  private BackupCluster backups;
  private MaintainedCluster cluster;
  private RealNode leader;
  private RealNode laptop;

  @BeforeAll
  void createProject(RealLab newLab) {
    lab = newLab;
    backups = new BackupCluster(lab);
    cluster = new MaintainedCluster(lab);
    leader = cluster.leader();
    laptop =
        lab.nodes().stream()
            .filter(it -> !it.name().equals(leader.name()))
            .findFirst()
            .orElseThrow();
    BusyboxImage.createOn(laptop);
    laptop.shell(PROJECT);
  }

  private String run(String script) {
    CommandResult result =
        laptop.runWithin(TIMEOUT, "sh", "-ec", "exec 2>&1; cd /root/blog; " + script);
    System.out.println(Instant.now() + " $ " + script + "\n" + result.out());
    assertTrue(result.ok(), result.out());
    return result.out();
  }

  private void awaitPage(String host, String path, String text) {
    Await.until(
        TIMEOUT,
        text,
        () ->
            laptop
                .run(
                    "curl",
                    "-ksfim5",
                    "--resolve",
                    host + ":443:127.0.0.1",
                    "https://" + host + path)
                .out()
                .contains(text));
  }

  private List<JobList.Run> runs(String service) {
    return cluster.read("/v1/stacks/jobs/jobs", JobList.class).stream()
        .flatMap(it -> it.jobs().stream())
        .filter(it -> it.service().value().equals(service))
        .flatMap(it -> it.runs().reversed().stream())
        .toList();
  }

  @Test
  @Order(1)
  void deploysInOneCommandAndSendsOnlyTheChangedLayer() {
    assertTrue(run("! pcctl stack deploy").contains("--build"));
    run("pcctl stack deploy --build && pcctl stack deploy jobs.yml --build --storage ./out=shared");
    awaitPage("blog.lab.test", "/", "one\n");
    assertTrue(run("pcctl stack deploy --build").contains("No changes"));

    run("touch /root/before; echo two > index.html; pcctl stack deploy --build; pcctl image ls");

    awaitPage("blog.lab.test", "/", "two\n");
    assertEquals(
        2,
        run("find " + CHUNKS + " -type f -newer /root/before").lines().count(),
        "the layer and the configuration");
  }

  @Test
  @Order(2)
  void syncsOnlyAfterConfirmation() {
    assertTrue(
        run("echo new > static/page; mkdir static/sub; echo added > static/sub/file; ! pcctl stack deploy --build --sync")
            .contains("/blog/static/page"));
    awaitPage("blog.lab.test", "/static/page", "old\n");
    run("pcctl stack deploy --build --sync --yes");
    awaitPage("blog.lab.test", "/static/page", "new\n");
    awaitPage("blog.lab.test", "/static/sub/file", "added\n");
  }

  @Test
  @Order(3)
  void refusesOtherArchitecture() {
    assertTrue(
        run("tar -c static | docker import --platform linux/s390x - foreign; ! pcctl image push foreign")
            .contains("the image is for s390x"));
  }

  @Test
  @Order(4)
  void reportsFailedJobAndRunsItAgain() {
    assertEquals(List.of(), runs("yearly"));
    run("! pcctl stack run jobs yearly");
    cluster.awaitFinding(FindingCode.JOB_FAILED);
    assertTrue(
        run("echo repaired > /opt/docker/services/jobs/out/input; pcctl stack run jobs yearly; pcctl stack ps jobs; pcctl stack logs jobs yearly")
            .contains("repaired"));
  }

  @Test
  @Order(5)
  void usesOwnTraefikAndHttpdConfigurationAndSharedVariables() {
    LabStack.loadImages(lab, "httpd");
    String version =
        ImageStore.of(LabHome.fromEnvironment(), System.out::println).name("httpd").tag();
    run(
        "(pcctl cluster show -o yaml; echo 'variables: {httpd_domain: www.lab.test}') | pcctl cluster apply --yes --file -");
    run(
        "pcctl stack deploy httpd --yes --set HTTPD_VERSION="
            + version
            + " --set HTTPD_CONFIG='Include conf/httpd.conf\nErrorDocument 404 \"own text\"'");
    run(
        "pcctl stack deploy core --yes --set ACCESS_LOG=yes --set DYNAMIC_CONFIG='http: {middlewares: {mark: {headers: {customResponseHeaders: {X-Own: marked}}}}}'");
    run(
        "echo '    deploy: {labels: {traefik.http.routers.blog.middlewares: mark@file}}' >> compose.yml; pcctl stack deploy --build --yes");
    awaitPage("blog.lab.test", "/", "marked");
    assertEquals(
        "own text",
        run("curl -ks --resolve www.lab.test:443:127.0.0.1 https://www.lab.test/absent"));
    assertTrue(run("pcctl stack logs core --tail 5").contains("GET /absent"));
  }

  @Test
  @Order(6)
  void survivesPowerCutOfLeaderAtDueTime() {
    Await.until(
        TIMEOUT,
        "a skipped run",
        () -> runs("slow").stream().anyMatch(it -> it.state() == JobList.State.SKIPPED));
    String constraint =
        "docker service update -q --update-monitor 1s blog_application --constraint-%s node.hostname=="
            + leader;
    run(constraint.formatted("add") + "; " + constraint.formatted("rm"));
    assertFalse(new LabStack(lab, "blog").container(leader, "application").isEmpty());
    Await.until(TIMEOUT, "the end of a minute", () -> Instant.now().getEpochSecond() % 60 >= 58);
    Instant cut = Instant.now();
    lab.kill(List.of(leader.name()));

    awaitPage("blog.lab.test", "/", "two\n");
    System.out.println("The app answers after " + Duration.between(cut, Instant.now()));
    Await.until(
        TIMEOUT,
        "a later run",
        () ->
            runs("tick").stream()
                .anyMatch(it ->
                    it.state() == JobList.State.SUCCEEDED
                        && it.time().isAfter(cut.plusSeconds(30))));

    run("pcctl stack jobs jobs");
    List<JobList.Run> runs = runs("tick");
    List<Long> minutes =
        run("cat /opt/docker/services/jobs/out/ticks")
            .lines()
            .map(it -> Long.parseLong(it) / 60)
            .toList();
    assertEquals(minutes.stream().distinct().toList(), minutes);
    for (int i = 0; i < runs.size(); i++) {
      JobList.Run run = runs.get(i);
      assertEquals(runs.getFirst().time().plusSeconds(60L * i), run.time());
      assertTrue(
          run.state() == JobList.State.SUCCEEDED
              ? minutes.contains(run.time().getEpochSecond() / 60)
              : run.time().isAfter(cut),
          run::toString);
    }
    assertEquals(2, run("docker service ps -q jobs_yearly").lines().count());
  }

  @Test
  @Order(7)
  void returningNodeAndBackupGetTheImage() {
    String image =
        run("echo three > index.html; docker build -qt late .; pcctl image push late")
            .lines()
            .toList()
            .getLast();
    lab.boot(leader.name(), BrickDiskState.ATTACHED);
    Await.until(TIMEOUT, "the image", () -> leader.run("docker", "image", "inspect", image).ok());
    assertEquals(
        "three",
        leader.output("docker", "run", "--rm", "--network=none", image, "cat", "/www/index.html"));

    backups.pcctl("backup init " + backups.login());
    String password =
        backups.read(BackupMessages.Credentials.class, "backup sheet").password().orElseThrow();
    String tag = new ImageReference(image).tag();
    assertTrue(
        backups
            .first()
            .shell(
                "set -a; . /root/rest.env; RESTIC_PASSWORD=%s restic -r %s find %s"
                    .formatted(password, backups.repository(), tag))
            .contains("manifests/" + tag));
  }
}
