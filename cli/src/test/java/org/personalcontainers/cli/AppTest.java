package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.status.ServiceStatus;

/** Tests {@code pcctl app deploy} and the catalogue stacks against the real API. */
final class AppTest extends ShopStackFixture {
  private CliResult app(String... args) {
    String[] all = new String[args.length + 2];
    all[0] = "app";
    all[1] = "deploy";
    System.arraycopy(args, 0, all, 2, args.length);
    return fixture.run(all);
  }

  @Test
  void deploysWithOnlyImageAndDomain() {
    CliResult result = app("example/shop:1", "--domain", "shop.example.org");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.out().endsWith("https://shop.example.org\n"), result.out());
    String services = fixture.run("stack", "ps", "shop").out();
    assertTrue(services.contains("shop_app  Running"), services);
    assertTrue(fixture.run("stack", "ls").out().contains("app example/shop:1"));
  }

  @Test
  void secondAppWithSameImageDoesNotReplaceFirst() {
    String volume = "--volume=/opt/docker/services/shop:/data";
    CliResult first = app("shop:1", "--domain=a.example.org", volume, "--no-wait");
    assertEquals(ExitCode.SUCCESS, first.code(), first.err());
    CliResult second = app("shop:1", "--domain=b.example.org", "--no-wait");
    assertEquals(ExitCode.INVALID_INPUT, second.code(), second.out());
    String lost = "domains or mounts from it: /opt/docker/services/shop, a.example.org";
    assertTrue(second.err().contains(lost), second.err());
    assertTrue(second.err().contains("--name shop to change the existing one"), second.err());
    CliResult same = app("shop:2", "--domain=a.example.org", volume, "--no-wait");
    assertEquals(ExitCode.SUCCESS, same.code(), same.err());
    CliResult explicit =
        app("shop:1", "--domain=b.example.org", "--name=shop", "--no-wait", "--yes");
    assertEquals(ExitCode.SUCCESS, explicit.code(), explicit.err());
  }

  @Test
  void showPrintsComposeFileWithoutDeploying() throws IOException {
    String more = file("more.env", "A=file\nB='b c'\n");
    CliResult result =
        app(
            "registry.example.org:5000/team/shop:1@sha256:" + "0".repeat(64),
            "--domain=shop.example.org",
            "--domain=www.example.org",
            "--port=8080",
            "--route=/api",
            "--replicas=3",
            "--env-file=" + more,
            "--env=A=line",
            "--volume=/opt/docker/services/shop:/data",
            "--no-hsts",
            "--show");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    for (String part :
        List.of(
            "traefik.http.routers.shop.rule: \"(Host(`shop.example.org`) ||"
                + " Host(`www.example.org`)) && PathPrefix(`/api`)\"",
            "server.port: \"8080\"",
            "replicas: 3",
            "traefik.http.routers.shop.middlewares: shop-retry",
            "A: line",
            "B: ${B}",
            "B: {type: secret}",
            "- \"/opt/docker/services/shop:/data\"")) {
      assertTrue(result.out().contains(part), result.out());
    }
    assertTrue(desiredStack().isEmpty());
  }

  @Test
  void doesNotInterpolateEnvironmentValues() {
    assertEquals(
        ExitCode.SUCCESS, app("shop", "--internal", "--env", "PRICE=$5 ${X}", "--no-wait").code());
    assertTrue(documentText("stack/shop/1").contains("$$5 $${X}"), documentText("stack/shop/1"));
  }

  @Test
  void storesEnvFileValuesWithoutDisplayingThem() throws IOException {
    String file = file("shop.env", "DATABASE_URL=postgres://shop:swordfish@db/shop\n");
    CliResult result = app("shop:1", "--internal", "--env-file", file);
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    CliResult update = fixture.run("app", "update", "shop", ":2");
    assertEquals(ExitCode.SUCCESS, update.code(), update.err());
    assertTrue(documentText("stack/shop/2").contains("swordfish"), documentText("stack/shop/2"));
    String other = file("other.env", "DATABASE_URL=postgres://shop:swordfish2@db/shop\n");
    CliResult dryRun = app("shop:2", "--internal", "--env-file", other, "--dry-run");
    assertTrue(dryRun.out().contains("Update"), dryRun.out());
    for (CliResult output : List.of(result, update, dryRun, fixture.run("stack", "ps", "shop"))) {
      assertFalse((output.out() + output.err()).contains("swordfish"), output.out());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "shop, either --domain or --internal is required",
    "shop --internal --public --domain a.example.org, conflicting options",
    "shop --internal --domain a.example.org, the cluster has no internal entry point",
    "shop --domain a, invalid domain name",
    "shop --domain a.example.org --port x, expected a number",
    "shop --domain a.example.org --port 70000, invalid port",
    "shop --domain a.example.org --route api, invalid URL path",
    "shop --domain a.example.org --health `, invalid URL path",
    "shop --internal --replicas -1, invalid number of replicas",
    "shop --internal --memory 512, use a size with a unit",
    "shop --internal --cpus half, invalid CPU limit",
    "shop --internal --env A, expected NAME=VALUE",
    "shop --internal --volume ./data:/data, expected NAME:TARGET or PATH:TARGET",
    "shop --internal --name ../x, stack name",
    "shop --internal --port 81, port: this setting requires a domain",
    "shop --domain a.example.org --auth me --open, conflicting options",
    "shop --domain a.example.org --auth me:swordfish, not allowed on the command line",
    "shop --domain a.example.org --auth me:$2y$10$short, not allowed on the command line",
    "shop --domain a.example.org --auth me, the password for me is empty",
    "shop --domain a.example.org --auth @/no/such/file, cannot read /no/such/file",
    "Shop! --internal --name shop, invalid image",
  })
  void rejectsInvalidOptions(String args, String expected) {
    CliResult result = app(args.split(" "));
    assertFalse(result.err().contains("swordfish"), result.err());
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.out());
    assertTrue(result.err().contains(expected), result.err());
    assertTrue(desiredStack().isEmpty());
  }

  @Test
  void rejectsInvalidUserName() {
    CliResult result =
        fixture.piped(
            "swordfish\n", "app", "deploy", "shop", "--domain", "a.example.org", "--auth", "m,e");
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.err());
    assertTrue(result.err().contains("invalid user name \"m,e\""), result.err());
  }

  @Test
  void updateChangesOnlyImage() throws IOException {
    String image = "registry.example.org:5000/team/shop";
    app(image + ":1", "--name=shop", "--internal", "--env=A=b");
    CliResult result = fixture.run("app", "update", "shop", ":2");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    String digest = "@sha256:" + "0".repeat(64);
    assertEquals(ExitCode.SUCCESS, fixture.run("app", "update", "shop", digest).code());
    assertTrue(documentText("stack/shop/3").contains(image + digest), documentText("stack/shop/3"));
    assertTrue(documentText("stack/shop/3").contains("A: b"), documentText("stack/shop/3"));
    ServiceName service = new ServiceName("app");
    ContentHash content =
        ((DesiredStack.Running) desiredStack().orElseThrow()).services().get(service);
    reportStack(
        service, ServiceStatus.builder(image).content(Optional.ofNullable(content)).build());
    String list = fixture.run("app", "ls").out();
    assertTrue(list.contains("shop  Running  1/1       " + image + "@sha256:000000000000 "), list);
    assertFalse(list.contains("blog"), list);
    assertEquals(ExitCode.SUCCESS, fixture.run("app", "rollback", "shop").code());
    assertTrue(documentText("stack/shop/4").contains(image + ":2"), documentText("stack/shop/4"));
    assertEquals(ExitCode.SUCCESS, fixture.run("app", "update", "shop", "example/other").code());
    assertEquals(ExitCode.SUCCESS, fixture.run("app", "rm", "shop", "--yes").code());
    assertFalse(fixture.run("app", "ls").out().contains("shop"));
  }

  @Test
  void updateRejectsStackThatIsNotApp() throws IOException {
    CliResult none = fixture.run("app", "update", "shop", ":2");
    assertEquals(ExitCode.INVALID_INPUT, none.code());
    assertTrue(none.err().contains("no such app: shop"), none.err());
    fixture.run("stack", "deploy", shop(), "--no-wait");
    CliResult stack = fixture.run("app", "update", "shop", ":2");
    assertEquals(ExitCode.INVALID_INPUT, stack.code());
    assertTrue(stack.err().contains("stack shop is not an app: it was deployed from"), stack.err());
    CliResult other = app("shop:1", "--internal", "--no-wait");
    assertEquals(ExitCode.INVALID_INPUT, other.code(), other.out());
    assertTrue(other.err().contains("stack shop already exists"), other.err());
    app("shop:1", "--internal", "--name=shop", "--no-wait");
    CliResult bad = fixture.run("app", "update", "shop", ":$ 2");
    assertEquals(ExitCode.INVALID_INPUT, bad.code());
    assertTrue(bad.err().contains("invalid image"), bad.err());
  }

  @Test
  void deploysCatalogueStackByName() {
    String list = fixture.run("stack", "catalogue").out();
    assertTrue(
        list.lines().anyMatch(line -> line.matches("core +yes +Traefik ingress and Portainer")),
        list);
    String json = fixture.run("stack", "catalogue", "--output", "json").out();
    assertTrue(json.contains("\"description\": \"Traefik ingress and Portainer\""), json);
    CliResult result = fixture.run("stack", "deploy", "core", "--set", "TRAEFIK_VERSION=v3");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(fixture.run("stack", "ps", "core").out().contains("core_traefik  Running"));
    assertTrue(documentText("stack/core/1").contains("traefik:v3"), documentText("stack/core/1"));
  }
}
