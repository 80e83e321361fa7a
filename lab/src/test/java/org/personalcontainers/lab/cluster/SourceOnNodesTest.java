package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Deploys stacks from a Gitea that runs on the same cluster. */
@RealNodes(1)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SourceOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String GITEA =
      """
      echo 127.0.0.1 git.lab.test >> /etc/hosts
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=git.lab.test -addext subjectAltName=DNS:git.lab.test -keyout /root/tls.key -out /root/ca.pem
      pcctl stack deploy core --set "DYNAMIC_CONFIG=$(jq -cn --rawfile c /root/ca.pem --rawfile k /root/tls.key '{tls: {certificates: [{certFile: $c, keyFile: $k}]}}')"
      pcctl stack deploy gitea --yes --set GITEA_DOMAIN=git.lab.test --set GITEA_VERSION=1.25.5 --set 'ADMIN_PASSWORD=long:p@ss/word'
      gitea user/repos '{"name": "stacks", "private": true}'
      git init -q -b main
      git config user.name test
      git config user.email test@lab.test
      git config http.sslCAInfo /root/ca.pem
      """;

  private static final String FUNCTIONS =
      """
      set -e
      mkdir -p /root/stacks
      cd /root/stacks
      gitea() { curl -fsS --retry 9 --retry-all-errors --cacert /root/ca.pem -u 'admin:long:p@ss/word' --json "$2" https://git.lab.test/api/v1/$1; }
      push() { git add -A; git commit -qm change; git push -q 'https://admin:long%3Ap%40ss%2Fword@git.lab.test/admin/stacks.git' main; }
      create() {
        mkdir -p $1/conf
        echo first > $1/conf/text
        echo "{x-external-host-names: [${1#*/}.lab.test], x-container-port: 9898, volumes: {data: {}},
          services: {web: {image: 'stefanprodan/podinfo:6.9.2', volumes: ['./conf:/conf:ro', 'data:/data']}}}" > $1/compose.yml
      }
      """;

  private RealLab lab;
  private RealNode node;

  @BeforeAll
  void deployGitea(RealLab newLab) {
    lab = newLab;
    CatalogueCluster cluster = CatalogueCluster.bootstrap(lab);
    node = cluster.first();
    cluster.load("traefik", "stefanprodan/podinfo", "gitea/gitea");
    run(GITEA);
  }

  private String run(String script) {
    String output = node.outputWithin(TIMEOUT, "sh", "-c", FUNCTIONS + script);
    System.out.println(output);
    return output;
  }

  private String failure(String command) {
    return run("if " + command + " 2>&1; then exit 1; fi");
  }

  private String mountedText(String stack) {
    return node.run(
            "sh",
            "-c",
            "cat /proc/$(docker inspect -f '{{.State.Pid}}' $(docker ps -qf name=^$0_web))/root/conf/text",
            stack)
        .out()
        .strip();
  }

  @Test
  @Order(1)
  void pushUpdatesOneStackAfterBackupAndRestartsNoOther() {
    run("create one; create two; create three; create other/four; push");
    run(
        "echo 'long:p@ss/word' | pcctl source add home https://git.lab.test/admin/stacks.git -u admin --ca-file /root/ca.pem");
    run(
        "mkdir /mnt/backups; mount -t tmpfs tmpfs /mnt/backups; pcctl backup init /mnt/backups > /dev/null");
    String others = "docker service ps -q two_web three_web core_traefik gitea_application | sort";
    String before = run(others);

    String commit = run("echo second > one/conf/text; push; git rev-parse --short=10 HEAD");

    Await.until(
        TIMEOUT, Duration.ofSeconds(2), "the next poll", () -> mountedText("one").equals("second"));
    run("pcctl source sync home");
    assertEquals(before, run(others));
    assertTrue(run("pcctl stack history one").contains(commit));
    assertTrue(run("pcctl backup history one -o json").contains("\"update\""));
    assertTrue(failure("pcctl stack scale one web=2").contains("pcctl source detach home one"));
  }

  @Test
  @Order(2)
  void badCommitIsRolledBackOnceAndReported() {
    String commit =
        run(
            "sed -i 's/image:/entrypoint: [missing], &/' two/compose.yml; push; git rev-parse --short=10 HEAD");
    assertTrue(failure("pcctl source sync home").contains("it was rolled back"));
    Await.until(
        TIMEOUT,
        "the finding",
        () ->
            node.run("pcctl", "cluster", "status")
                .out()
                .contains("SOURCE_NOT_DEPLOYED: Stack two of source home, commit " + commit));

    run(
        "systemctl restart personal-containers-manager; echo '# A comment' >> two/compose.yml; echo third > one/conf/text; push");
    failure("pcctl source sync home");

    assertEquals("third", mountedText("one"));
    assertEquals("first", mountedText("two"));
    assertEquals("2", run("pcctl stack history two -o json | jq '.revisions | length'"));
  }

  @Test
  @Order(3)
  void addsSshSourceInBrowser() throws Exception {
    new BrowserTests(lab, LabIngress.PODINFO, LabIngress.DOMAIN).run("tests/sources.spec.ts");
    assertTrue(failure("pcctl source sync other").contains("Permission denied"));

    run(
        "gitea repos/admin/stacks/keys \"$(pcctl source ls -o json | jq '{title: \"cluster\", read_only: true, key: .sources[1].publicKey}')\" > /dev/null");
    run("pcctl source sync other; pcctl source sync other");

    assertEquals("first", mountedText("four"));
  }

  @Test
  @Order(4)
  void restoreNeedsNoRepository() {
    run("pcctl stack stop gitea --yes");
    // Swarm keeps the container of a removed service running for 2 s.
    Await.until(TIMEOUT, "Gitea to exit", () -> node.shell("docker ps -qf name=^gitea_").isEmpty());
    assertTrue(failure("pcctl source sync home").contains("cannot read https://git.lab.test"));

    run("pcctl backup restore one --yes");

    Await.until(TIMEOUT, "the version of the backup", () -> mountedText("one").equals("second"));
  }
}
