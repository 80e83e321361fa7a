package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.value.BlockVolumeName;

/** Tests {@code pcctl app update}, repeated deployments and their plans against the real API. */
final class AppUpdateTest extends ShopStackFixture {
  private static final String HASH = "$2y$10$" + "a".repeat(53);
  private static final String DEPLOY = "app deploy shop:1 --domain a.example.org --no-wait";
  private static final String UPDATE = "app update shop --no-wait";

  private CliResult run(String line) {
    return fixture.run(line.split(" "));
  }

  private String succeed(String line) {
    CliResult result = run(line);
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result.out();
  }

  private String reject(String line) {
    CliResult result = run(line);
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.out());
    return result.err();
  }

  private static List<String> changes(String output) {
    return output.lines().filter(line -> line.matches("  [-+~] .*")).map(String::strip).toList();
  }

  @Test
  void changesOnlyNamedOptionsAndKeepsSecrets() throws IOException {
    succeed(
        DEPLOY
            + " --port 8080 --route /api --health /up --no-hsts --replicas 2 --cpus 0.5 -e A=$1"
            + " -v /opt/docker/a:/a --auth me:%s --env-file %s"
                .formatted(HASH, file("shop.env", "URL=swordfish\n")));
    assertEquals(
        List.of(
            "~ deploy.replicas: 2 -> 3",
            "+ deploy.resources.limits.memory: 64M",
            "+ environment.B: b"),
        changes(succeed(UPDATE + " --replicas 3 --memory 64M -e B=b")));
    assertTrue(documentText("stack/shop/2").contains("URL: swordfish"));
    assertFalse(succeed(UPDATE + " --show").contains("swordfish"));
  }

  @Test
  void namedVolumeIsBlockVolume() throws IOException {
    succeed(DEPLOY + " -v data:/data");
    assertEquals(List.of("+ environment.B: b"), changes(succeed(UPDATE + " -e B=b")));
    assertTrue(
        documentText("stack/shop/2").contains(new BlockVolumeName("shop_data").constraint()));
  }

  @Test
  void keepsScaleAndRestart() {
    succeed("app deploy shop:1 --internal --replicas 2");
    assertEquals(
        List.of("~ deploy.replicas: 2 -> 3"), changes(succeed("app scale shop 3 --no-wait")));
    assertEquals(List.of(), changes(succeed("app restart shop --no-wait")));
    assertEquals(List.of("+ environment.A: a"), changes(succeed(UPDATE + " -e A=a")));
  }

  @Test
  void secretVariableStaysSecretWhenItChanges() throws IOException {
    succeed(DEPLOY + " --env-file " + file("shop.env", "URL=swordfish\n"));
    String json = succeed(UPDATE + " -e URL=tuna --dry-run --output json");
    assertTrue(json.contains("\"masked\": true"), json);
    assertFalse(json.contains("swordfish") || json.contains("tuna"), json);
    assertEquals(
        List.of("~ environment.URL: *** -> ***"), changes(succeed(UPDATE + " -e URL=tuna")));
    assertTrue(documentText("stack/shop/2").contains("URL: tuna"));
  }

  @Test
  void removesValuesAfterConfirmation() {
    succeed(
        DEPLOY
            + " --domain b.example.org --health /up --memory 1G -e A=a -e B=b -e TOKEN=swordfish"
            + " -v /opt/docker/a:/a -v /opt/docker/b:/b --auth me:%1$s --auth you:%1$s"
                .formatted(HASH));
    String removal =
        UPDATE
            + " --domain-rm b.example.org --health= --memory 0 --env-rm A --env-rm TOKEN"
            + " --volume-rm /a --auth-rm you";
    assertTrue(reject(removal).contains("cannot prompt for confirmation"));
    CliResult declined = fixture.atTerminal("n\n", removal.split(" "));
    assertEquals(ExitCode.FAILURE, declined.code());
    assertTrue(declined.err().contains("Remove 6 settings from stack shop"), declined.err());
    succeed(removal + " --yes");
    assertEquals(
        succeed(DEPLOY + " -e B=b -v /opt/docker/b:/b --show --auth me:" + HASH),
        succeed(UPDATE + " --show"));
    assertFalse(documentText("stack/shop/2").contains("swordfish"));
  }

  @Test
  void rejectsOptionsThatDoNotFitApp() {
    succeed(DEPLOY + " -e A=a");
    assertTrue(reject(UPDATE + " --env-rm B").contains("hint: use one of: A"));
    assertTrue(reject(UPDATE + " --volume-rm /a").contains("the app does not have \"/a\""));
    assertTrue(reject(UPDATE + " --domain-rm a.example.org").contains("the last domain"));
    succeed(UPDATE + " --internal --domain-rm a.example.org --yes");
    assertTrue(reject(UPDATE + " --port 81").contains("port: this setting requires a domain"));
  }

  @Test
  void repeatedDeployShowsOmittedOptionsAndAsks() {
    succeed(DEPLOY + " --port 8080 -e A=a");
    CliResult again = run(DEPLOY + " --replicas 2");
    assertEquals(ExitCode.INVALID_INPUT, again.code());
    assertTrue(changes(again.out()).contains("- environment.A: a"), again.out());
    assertTrue(again.out().contains("server.port: 8080 -> 80"), again.out());
    assertTrue(again.err().contains("run: pcctl app update shop"), again.err());
    assertTrue(succeed(UPDATE + " --show").contains("replicas: 1"));
  }

  /** The port has a default, so the plan shows a change instead of a removal. */
  @Test
  void repeatedDeployAsksBeforeItResetsPort() {
    succeed(DEPLOY + " --port 8080");
    assertTrue(reject(DEPLOY).contains("cannot prompt for confirmation"));
    succeed(DEPLOY + " --port 80");
  }

  @Test
  void rollbackShowsFieldsAndAsksBeforeRemoval() {
    succeed("app deploy shop:1 --internal");
    succeed("app update shop -e A=a");
    CliResult rollback = run("app rollback shop");
    assertEquals(ExitCode.INVALID_INPUT, rollback.code());
    assertEquals(List.of("- environment.A: a"), changes(rollback.out()));
  }
}
