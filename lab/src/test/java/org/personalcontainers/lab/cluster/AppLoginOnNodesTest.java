package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.personalcontainers.lab.catalogue.CatalogueCluster;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;

/** Attacks the cluster's login through the real Traefik, and uses it in Chromium. */
@RealNodes(3)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AppLoginOnNodesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** A browser made of curl. {@code callback APP} prints the URL with a code. */
  private static final String CLIENT =
      """
      anonymous() { curl -sk -m20 --path-as-is --connect-to ::127.0.0.1 "$@"; }
      browser() { anonymous -b /root/jar -c /root/jar "$@"; }
      status() { "$@" -o /dev/null -w '%{http_code}'; }
      api() { browser -H X-Requested-With:test --json "$2" https://cluster.lab.test/v1/$1; }
      callback() {
        state=$(browser -H Accept:text/html -w '%{redirect_url}' https://$1.lab.test/version | grep -oP 'state=\\K\\w+')
        api session/apps/$1 '{"url":"https://'$1'.lab.test/version","state":"'$state'"}' | jq -er .url
      }
      """;

  private RealLab lab;
  private CatalogueCluster cluster;

  @BeforeAll
  void deployApps(RealLab newLab) {
    lab = newLab;
    cluster = CatalogueCluster.bootstrap(lab);
    LabIngress ingress = new LabIngress(lab);
    ingress.loadIfMissing(System.out::println);
    cluster
        .first()
        .shell(
            "pcctl cluster show -o yaml | sed -E '/^  (ui|domain):/d; s/^ingress:/&\\n  domain: lab.test\\n  ui: public/' | pcctl cluster apply --yes --file -");
    ingress.deployCore(cluster.first());
    deploy("wiki", "--auth cluster --auth-exempt /echo --replicas 3");
    deploy("notes", "--auth cluster --auth-header on --replicas 3");
    deploy("photos", "");
    run(
        "pcctl user add eve --role guest && pcctl user update eve --app wiki --app notes && echo a-long-password | pcctl user passwd eve --password-stdin");
    assertTrue(
        run("api browser-session '{\"name\":\"eve\",\"password\":\"a-long-password\"}'")
            .contains("guest"));
  }

  private void deploy(String name, String options) {
    cluster
        .first()
        .outputWithin(
            TIMEOUT,
            "sh",
            "-c",
            "pcctl app deploy %s --name %s --domain %2$s.lab.test --port 9898 --yes %s"
                .formatted(LabIngress.PODINFO, name, options));
  }

  private String run(String script) {
    return cluster.first().shell(CLIENT + script);
  }

  @Test
  @Order(1)
  void codeWorksOnceAndOnlyInItsBrowser() {
    String url = "'" + run("callback wiki && cp /root/jar /root/before") + "'";

    assertEquals("403", run("status anonymous -b __Host-pcctl-state=other " + url));
    assertEquals("200", run("status browser -L " + url));
    assertEquals("403", run("status anonymous -b /root/before " + url));
    assertTrue(
        run("api session/apps/wiki '{\"url\":\"https://photos.lab.test/\",\"state\":\"\"}'")
            .contains("bad-request"));
  }

  @Test
  @Order(2)
  void refusesForgedHeadersForeignCookieAndPathTricks() {
    String cookie = "-b __Host-pcctl-app=" + run("awk '/pcctl-app/ {print $NF}' /root/jar");
    assertEquals("200", run("status anonymous https://wiki.lab.test/ " + cookie));
    assertEquals(
        "401",
        run(
            "status anonymous https://notes.lab.test/ -H X-Forwarded-Host:wiki.lab.test "
                + cookie));

    assertEquals("202", run("status anonymous -d x https://wiki.lab.test/echo"));
    for (String header :
        List.of(
            "Remote-User:admin",
            "X-Forwarded-Uri:/echo",
            "X_Forwarded_Uri:/echo",
            "X-Forwarded-Prefix:/echo",
            "Connection:X-Forwarded-Uri")) {
      assertEquals("401", run("status anonymous https://wiki.lab.test/env -H " + header), header);
    }
    for (String path :
        List.of(
            "/echo/../env",
            "/echo/%2e%2e/env",
            "/echo%2f..%2fenv",
            "/echo/..;/env",
            "/echoes",
            "/env?exempt=/env")) {
      assertTrue(
          Set.of("400", "401")
              .contains(run("status anonymous 'https://wiki.lab.test" + path + "'")),
          path);
    }
  }

  @Test
  @Order(3)
  void appGetsNoCredentialAndUserOnlyOnRequest() {
    run("browser \"$(callback notes)\"");
    String forged =
        ".lab.test/headers -b 'own=1; __Host-pcctl-session=forged' -H Remote-User:forged -H Remote_User:forged -H X-Forwarded-User:forged";
    String wiki = run("browser https://wiki" + forged);
    String notes = run("browser https://notes" + forged);

    assertTrue(
        wiki.contains("own=1") && !wiki.contains("Remote") && notes.contains("\"eve\""),
        wiki + notes);
    assertFalse((wiki + notes).matches("(?s).*(forged|pcctl).*"), wiki + notes);
  }

  @Test
  @Order(4)
  void servesBurstAndAddsLittleTime() {
    assertEquals(
        "200",
        run(
            "browser -Z --parallel-max 100 -o /dev/null -w '%{http_code}\\n' 'https://wiki.lab.test/version?[1-1000]' | sort -u"));
    double added = medianMillis("wiki") - medianMillis("photos");
    System.out.printf("The login adds %.2f ms%n", added);
    assertTrue(added < 5, added + " ms");
  }

  private double medianMillis(String app) {
    return 1000
        * Double.parseDouble(
            run(
                "browser -o /dev/null -w '%{time_total}\\n' 'https://"
                    + app
                    + ".lab.test/version?[1-1000]' | sort -n | sed -n 500p"));
  }

  @Test
  @Order(5)
  void needsOneManagerAndFailsClosed() {
    // The agent starts without a copy of the sessions.
    lab.nodes().forEach(node -> node.shell("systemctl kill -s STOP personal-containers-manager"));
    try {
      run("systemctl restart personal-containers-agent");
      assertEquals("503", run("status browser https://wiki.lab.test/"));
      lab.node("pi3").shell("systemctl kill -s CONT personal-containers-manager");
      assertEquals("200", run("status browser https://wiki.lab.test/"));
    } finally {
      lab.nodes().forEach(node -> node.shell("systemctl kill -s CONT personal-containers-manager"));
    }
  }

  @Test
  @Order(6)
  void removedUserLosesAccessWithinOneMinute() {
    ClusterHealthCheck.await(lab, TIMEOUT);
    assertEquals("200", run("status browser https://wiki.lab.test/"));
    cluster.pcctl("user", "rm", "eve", "--yes");

    Await.until(
        Duration.ofMinutes(1),
        "the access to end",
        () -> run("status browser https://wiki.lab.test/").equals("401"));
  }

  @Test
  @Order(7)
  void guestUsesAppsInBrowserThroughPowerCut() throws Exception {
    new BrowserTests(lab, LabIngress.PODINFO, LabIngress.DOMAIN).run("tests/login.spec.ts");
  }
}
