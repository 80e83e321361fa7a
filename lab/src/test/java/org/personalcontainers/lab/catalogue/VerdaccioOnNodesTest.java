package org.personalcontainers.lab.catalogue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.personalcontainers.lab.real.Await;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Uses the verdaccio stack with the real npm client, through the ingress. */
@RealNodes(1)
class VerdaccioOnNodesTest {
  private static final String HOST = "npm." + CatalogueCluster.DOMAIN;
  private static final String PUBLISH_AND_INSTALL =
      """
      set -e
      mkdir /tmp/library /tmp/app
      echo "//$HOST/:_authToken=$TOKEN" > /tmp/.npmrc
      cd /tmp/library
      echo '{"name": "@team/greeting", "version": "1.0.0"}' > package.json
      echo 'module.exports = "hello from the registry"' > index.js
      npm publish
      cd /tmp/app
      npm install --no-audit --cache /tmp/empty @team/greeting
      node -p 'require("@team/greeting")'
      """;

  @Test
  void onlyLoggedInUserCanPublishAndInstall(RealLab lab) {
    CatalogueCluster cluster = CatalogueCluster.withTraefik(lab);
    cluster.load("verdaccio/verdaccio");
    cluster.deploy("verdaccio", "DOMAIN=" + CatalogueCluster.DOMAIN, "VERDACCIO_VERSION=6.8.0");
    RealNode node = cluster.first();
    Await.until(Duration.ofMinutes(2), "the route", () -> cluster.curl(node, HOST, "/-/ping").ok());

    String password = cluster.password("verdaccio", "ADMIN_PASSWORD");
    String login = login(cluster, "admin", password).out();
    Matcher token = Pattern.compile("\"token\": ?\"([^\"]+)").matcher(login);
    assertTrue(token.find(), login);
    String output =
        node.outputWithin(
            Duration.ofMinutes(5),
            "docker",
            "run",
            "--rm",
            "--network=host",
            "--add-host=" + HOST + ":127.0.0.1",
            "--env=HOME=/tmp",
            "--env=HOST=" + HOST,
            "--env=TOKEN=" + token.group(1),
            "--env=npm_config_registry=https://" + HOST,
            "--env=npm_config_strict_ssl=false",
            "verdaccio/verdaccio:6.8.0",
            "sh",
            "-c",
            PUBLISH_AND_INSTALL);
    assertTrue(output.contains("hello from the registry"), output);

    String anonymous = cluster.curl(node, HOST, "/@team%2fgreeting").err();
    assertTrue(anonymous.contains("401"), anonymous);
    String registration = login(cluster, "unknown", "any-password").text();
    assertTrue(registration.contains("registration disabled"), registration);
    cluster.pcctl("stack", "rm", "verdaccio", "--yes");
  }

  /** Sends the request of npm login, which also registers a new user. */
  private static CommandResult login(CatalogueCluster cluster, String user, String password) {
    return cluster.curl(
        cluster.first(),
        HOST,
        "/-/user/org.couchdb.user:" + user,
        "-XPUT",
        "-u" + user + ":" + password,
        "--json",
        "{\"name\": \"%s\", \"password\": \"%s\"}".formatted(user, password));
  }
}
