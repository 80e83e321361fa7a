package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.spec.NodeSpec;
import org.personalcontainers.core.status.ServiceStatus;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.registry.ImageUpdateController;
import org.personalcontainers.manager.workload.registry.RegistryController;

/** Tests the registry commands against the real API. */
final class RegistryTest extends ShopStackFixture {
  private static final String PASSWORD = "planted-4711";

  private final List<RegistryRequest> requests = new CopyOnWriteArrayList<>();

  @BeforeEach
  void acceptOnlyOnePassword() {
    fixture.apiFixture().setRegistryGateway(this::respond);
  }

  private RegistryResponse respond(NodeSpec node, RegistryRequest request) {
    requests.add(request);
    return request instanceof RegistryRequest.Login(var login) && !login.password().equals(PASSWORD)
        ? new RegistryResponse.Failed(RegistryResponse.Cause.LOGIN_REJECTED, "401")
        : new RegistryResponse.Done();
  }

  private CliResult login(String password, String argument) {
    return fixture.piped(
        password + "\n", "registry", "login", argument, "-u", "ci", "--password-stdin");
  }

  private List<RegistryCredential> stored() {
    return RegistryLoginRecord.credentials(cluster.documents());
  }

  @Test
  void storesLoginAndNeverDisplaysPassword() {
    assertEquals(
        "Logged in to example.org:5000.\n", login(PASSWORD, "https://example.org:5000/v2/").out());
    String shown =
        fixture.run("registry", "ls", "--output", "json").out() + fixture.run("events").out();
    assertTrue(shown.contains("\"ci\"") && shown.contains("logged in to registry"), shown);
    assertFalse(shown.contains("planted"), shown);

    List<RegistryCredential> first = stored();
    login(PASSWORD, "example.org:5000");
    assertEquals(first, stored());

    assertEquals(ExitCode.SUCCESS, fixture.run("registry", "logout", "example.org:5000").code());
    assertEquals(List.of(), stored());
    assertTrue(fixture.run("registry", "logout").err().contains("not logged in to docker.io"));
  }

  @Test
  void loginOfRegistryStackFollowsItsPasswordAndEndsWithIt() {
    RegistryController leader = new RegistryController(fixture.apiFixture().context());
    fixture.run("stack", "deploy", "registry", "--set=DOMAIN=example.org", "--no-wait");
    leader.runPass();
    RegistryCredential generated = stored().getFirst();
    assertEquals("registry.example.org", generated.registry().value());
    assertTrue(fixture.run("stack", "password", "registry").out().contains(generated.password()));
    String logout = fixture.run("registry", "logout", "registry.example.org").err();
    assertTrue(logout.contains("belongs to stack \"registry\""), logout);

    fixture.run("stack", "deploy", "registry", "--set=ADMIN_PASSWORD=other", "--no-wait", "--yes");
    leader.runPass();
    assertEquals("other", stored().getFirst().password());

    login(PASSWORD, "ghcr.io");
    fixture.run("stack", "rm", "registry", "--yes");
    leader.runPass();
    assertEquals(List.of(PASSWORD), stored().stream().map(RegistryCredential::password).toList());
  }

  @Test
  void storesNothingForWrongPasswordOrDryRun() {
    CliResult wrong = login("wrong", "ghcr.io");
    assertTrue(wrong.err().contains("ghcr.io rejected the user name or password"), wrong.err());
    assertEquals(ExitCode.SUCCESS, login(PASSWORD, "--dry-run").code());
    assertEquals(List.of(), stored());
  }

  @Test
  void promptsOnlyAtTerminal() {
    assertEquals(ExitCode.INVALID_INPUT, fixture.run("registry", "login").code());
    fixture.with(CliResult.HIDDEN, PASSWORD);
    assertEquals(ExitCode.SUCCESS, fixture.atTerminal("anna\n", "registry", "login").code());
    assertEquals("anna", stored().getFirst().username());
  }

  @Test
  void appUpdateWithoutArgumentsDeploysNewestImageAndKeepsPolicy() {
    fixture.run("app", "deploy", "shop:1.0.0", "--internal", "--auto-update", "patch");
    ImageReference newest = new ImageReference("shop:1.0.1@sha256:" + "a".repeat(64));
    fixture.apiFixture().setRegistryGateway((_, _) -> new RegistryResponse.Latest(newest));

    CliResult updated = fixture.run("app", "update", "shop");
    assertEquals(ExitCode.SUCCESS, updated.code(), updated.err());
    assertTrue(fixture.run("app", "update", "shop").out().startsWith("No changes"));
    String file = fixture.run("app", "update", "shop", "--show").out();
    assertTrue(file.contains(newest.value()) && file.contains("auto-update: patch"), file);
    assertFalse(
        fixture
            .run("app", "update", "shop", "--auto-update", "off", "--show")
            .out()
            .contains("auto-update"));
  }

  @Test
  void listsShowAvailableUpdate() throws InterruptedException {
    fixture.run("app", "deploy", "shop:1.0.0", "--internal", "--auto-update", "notify");
    var newest =
        new RegistryResponse.Latest(new ImageReference("shop:1.1.0@sha256:" + "a".repeat(64)));
    fixture.apiFixture().setRegistryGateway((_, _) -> newest);
    var controller =
        new ImageUpdateController(fixture.apiFixture().context(), new Random(1), () -> true);
    controller.runPass();
    fixture.apiFixture().advanceClock(Duration.ofMinutes(1));
    controller.runPass();
    for (String group : List.of("stack", "app")) {
      String list = fixture.run(group, "ls").out();
      assertTrue(list.contains("update available: shop:1.1.0@sha256:aaaaaaaaaaaa\n"), list);
    }
  }

  @Test
  void rejectsInvalidPolicyWithItsLine() throws IOException {
    String text = "services:\n  web:\n    image: shop:1\n    deploy:\n      labels: [%s=major]\n";
    String error =
        fixture.run("stack", "check", file("shop.yml", text.replace("%s", AutoUpdate.LABEL))).err();
    assertTrue(error.contains("shop.yml:5:") && error.contains("invalid update policy"), error);
  }

  @Test
  void leaderAppliesEachChangeOnceAndInspectsFailedImage() throws IOException {
    fixture.run("stack", "deploy", shop(), "--yes");
    reportService(ServiceStatus.Rollout.STEADY, 0, "cannot pull image shop:1: ...", 5);
    RegistryController controller = new RegistryController(fixture.apiFixture().context());
    controller.runPass();
    login(PASSWORD, "docker.io");
    requests.clear();

    controller.runPass();
    controller.runPass();
    assertEquals(
        List.of(
            new RegistryRequest.ApplyCredentials(stored()),
            new RegistryRequest.Inspect(
                new ImageReference("shop:1"), Optional.of(stored().getFirst()))),
        requests.subList(0, 2));
    var shared =
        new RegistryRequest.ShareInspection(
            new ImageReference("shop:1"), new RegistryResponse.Done());
    assertEquals(Collections.nCopies(3, shared), requests.subList(2, requests.size()));

    fixture.run("registry", "logout");
    controller.runPass();
    assertEquals(new RegistryRequest.ApplyCredentials(List.of()), requests.getLast());
  }
}
