package org.personalcontainers.manager.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.transport.http.ServerResponse;

/** Tests which stacks a deployer can change. */
class DeployerStacksTest {
  private static final String PLAIN = "services:\n  web:\n    image: nginx\n";
  private static final String PRIVILEGED = PLAIN + "    cap_add: [NET_ADMIN]\n";
  private static final String SECRET = "    secrets: [db]\nsecrets: {db: {external: true}}\n";
  private static final String LOGIN =
      "x-registry-login: {registry: ghcr.io, username: a, password: b}\n";
  private static final String BIND = PLAIN + "    volumes: [\"${DIR}:/data\"]\n";

  private final StackApiFixture stacks = new StackApiFixture();

  private void becomeDeployer() throws InterruptedException {
    stacks.actAs(stacks.users().add("dora", UserRole.DEPLOYER));
  }

  @Test
  void managesUnprivilegedStackAndItsSecret() throws InterruptedException {
    becomeDeployer();
    stacks.storeSecret("db", "one");
    assertEquals(200, stacks.deploy("shop", BIND, Map.of("DIR", "/opt/docker/shop")).status());
    assertEquals(200, stacks.deploy("shop", PLAIN + SECRET, Map.of()).status());
    stacks.storeSecret("db", "two");
    for (String action : List.of("stop", "start", "rollback")) {
      assertEquals(200, stacks.perform("shop", action).status(), action);
    }
    assertEquals(200, stacks.remove("shop").status());
  }

  @Test
  void errorNamesServiceSettingAndRemedy() throws InterruptedException {
    becomeDeployer();
    ServerResponse response = stacks.deploy("shop", BIND, Map.of("DIR", "/etc"));

    assertEquals(403, response.status());
    ApiError error = JsonCodec.of(ApiError.class).read(response.body());
    assertEquals("running stack \"shop\" requires the admin role", error.message());
    assertEquals(
        List.of("service \"web\": volumes: /etc is a host path outside the cluster's volumes"),
        error.problems());
    assertTrue(error.remedy().contains("ask an admin"), error.remedy());
    assertEquals(List.of(), stacks.storedRevisions("shop"));
  }

  @Test
  void cannotChangePrivilegedStackOrItsSecret() throws InterruptedException {
    stacks.storeSecret("db", "one");
    assertEquals(200, stacks.deploy("vpn", PRIVILEGED + SECRET, Map.of()).status());
    assertEquals(200, stacks.deploy("stopped", PRIVILEGED, Map.of()).status());
    assertEquals(200, stacks.perform("stopped", "stop").status());
    becomeDeployer();

    assertEquals(403, stacks.deploy("vpn", PLAIN, Map.of()).status());
    assertEquals(403, stacks.deploy("vpn_data", PLAIN, Map.of()).status());
    assertEquals(403, stacks.perform("vpn", "stop").status());
    assertEquals(403, stacks.remove("vpn").status());
    assertEquals(403, stacks.setSecret("db", "two").status());
    assertEquals(403, stacks.perform("stopped", "start").status());
  }

  @Test
  void cannotLogClusterInToRegistry() throws InterruptedException {
    becomeDeployer();
    assertEquals(403, stacks.deploy("shop", PLAIN + LOGIN, Map.of()).status());
  }

  @Test
  void cannotChangeOrRestoreStackWithRegistryLogin() throws InterruptedException {
    stacks.deploy("images", PLAIN + LOGIN, Map.of());
    stacks.deploy("shop", PLAIN + LOGIN, Map.of());
    stacks.deploy("shop", PLAIN.replace("nginx", "httpd"), Map.of());
    becomeDeployer();

    assertEquals(403, stacks.deploy("images", PLAIN, Map.of()).status());
    assertEquals(403, stacks.perform("images", "stop").status());
    assertEquals(403, stacks.remove("images").status());
    assertEquals(403, stacks.perform("shop", "rollback").status());
  }

  @Test
  void cannotUseRetainedPasswordOfPrivilegedStack() throws InterruptedException {
    String data =
        """
            environment: {PASSWORD: "${PASSWORD}"}
            volumes: [data:/data]
        volumes: {data: {}}
        x-settings: {PASSWORD: {type: password}}
        """;
    assertEquals(200, stacks.deploy("vpn", PRIVILEGED + data, Map.of()).status());
    assertEquals(200, stacks.deploy("shop", PLAIN + data, Map.of()).status());
    stacks.remove("vpn");
    stacks.remove("shop");
    stacks.executePlan();
    becomeDeployer();

    assertEquals(403, stacks.deploy("vpn", PLAIN + data, Map.of()).status());
    assertEquals(200, stacks.deploy("shop", PLAIN + data, Map.of()).status());
  }

  @Test
  void cannotRollBackToPrivilegedRevision() throws InterruptedException {
    stacks.deploy("shop", PRIVILEGED, Map.of());
    stacks.deploy("shop", PLAIN, Map.of());
    becomeDeployer();

    assertEquals(403, stacks.perform("shop", "rollback").status());
  }

  @Test
  void cannotDeployTracingStack() throws InterruptedException {
    becomeDeployer();

    assertEquals(403, stacks.deploy("tracing", PLAIN, Map.of()).status());
  }

  @Test
  void cannotChangeCoreStackOrMountItsData() throws InterruptedException {
    assertEquals(200, stacks.deploy("core", BIND, Map.of("DIR", "/opt/docker/admin")).status());
    becomeDeployer();

    assertEquals(403, stacks.deploy("core", PLAIN, Map.of()).status());
    assertEquals(403, stacks.remove("core").status());
    for (String path : List.of("admin/db", "private", "")) {
      assertEquals(
          403, stacks.deploy("shop", BIND, Map.of("DIR", "/opt/docker/" + path)).status(), path);
    }
  }
}
