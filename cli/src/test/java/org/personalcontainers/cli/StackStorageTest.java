package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.status.DirectorySpace;
import org.personalcontainers.transport.agent.AgentEndpoints;

/** Tests where {@code stack deploy} puts the mounts of an unchanged Compose file. */
final class StackStorageTest extends ShopStackFixture {
  private CliResult deploy(String service, String... options) throws IOException {
    String compose = "services: {web: {image: a, " + service + "}}\nvolumes: {db: {}}";
    return fixture.run(
        Stream.concat(
                Stream.of("stack", "deploy", file("shop.yml", compose), "--yes", "--no-wait"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  /** Returns the storage and the failover column of each mount in the plan. */
  private List<String> storage(String service, String... options) throws IOException {
    CliResult result = deploy(service, options);
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result
        .out()
        .lines()
        .filter(line -> line.matches("web +/.*"))
        .map(line -> line.split("  +", -1))
        .map(cells -> cells[1] + " " + cells[2] + " " + cells[4])
        .toList();
  }

  private void pathExistsOn(String name) {
    fixture
        .apiFixture()
        .agents()
        .on(
            AgentEndpoints.GET_DIRECTORY_SPACE,
            (node, _) -> new DirectorySpace(0, 0, Optional.of(node.name().value().equals(name))));
  }

  @Test
  void newWritableDirectoryOfOneReplicaBecomesBlockVolume() throws IOException {
    file("html/index.html", "text");

    assertEquals(
        List.of("/data Block Yes", "/ro Shared Yes", "/html Shared Yes", "/a.yml Shared Yes"),
        storage(
            "volumes: ['./data:/data', './ro:/ro:ro', './html:/html', './a.yml:/a.yml']",
            "--dry-run"));
    assertEquals(
        List.of("/data Shared Yes"),
        storage("volumes: ['./data:/data'], deploy: {mode: global}", "--dry-run"));
    assertEquals(
        List.of("/data Shared Yes"),
        storage("volumes: ['./data:/data'], deploy: {replicas: 2}", "--dry-run"));
  }

  @Test
  void choicesAreKeptAndCombined() throws IOException {
    String mounts = "volumes: ['./media/:/media', '/srv//wiki:/wiki', /cache%s]";
    assertEquals(
        List.of("/media Shared Yes", "/wiki Block Yes", "/cache Block Yes", "/declared Shared Yes"),
        storage(
            mounts.formatted(""),
            "--storage=./media=shared",
            "--storage=/srv/wiki/",
            "--storage=web:/cache",
            "--storage=web:/declared=shared"));

    assertEquals(
        List.of(
            "/media Shared Yes",
            "/wiki Block Yes",
            "/cache Block Yes",
            "/db Shared Yes",
            "/declared Shared Yes"),
        storage(mounts.formatted(", 'db:/db'"), "--storage=db=shared"));
    assertEquals("/wiki Block Yes", storage(mounts.formatted("")).get(1));
  }

  @Test
  void choiceOutlivesRollbackAndRemoval() throws IOException {
    String mounts = "volumes: ['/srv/wiki:/wiki']";
    storage(mounts);
    storage(mounts, "--storage=/srv/wiki");

    assertTrue(
        fixture
            .run("stack", "rollback", "shop", "--yes")
            .err()
            .contains("does not use the volume"));
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "rm", "shop", "--yes", "--no-wait").code());
    assertEquals(List.of("/wiki Block Yes"), storage(mounts));
  }

  @Test
  void refusesMountThatWouldMissFilesOfEarlierDeployment() throws IOException {
    Path config = Path.of(file("app.conf", "text"));
    storage("volumes: ['./data:/data', './app.conf:/app.conf']");
    Files.delete(config);

    assertTrue(
        deploy("volumes: ['./data:/data', './data/www:/www']")
            .err()
            .contains("would not see the files"));
    assertTrue(
        deploy("volumes: ['./data:/data', './app.conf:/app.conf']")
            .err()
            .contains("./app.conf is missing"));
  }

  @Test
  void rejectsChoiceWithTypo() throws IOException {
    assertTrue(
        deploy("volumes: ['./data:/data']", "--storage=./date=shared")
            .err()
            .contains("does not mount ./date"));
    assertTrue(
        deploy("volumes: ['./data:/data']", "--storage=./data=sahred")
            .err()
            .contains("invalid storage"));
    assertEquals(Optional.empty(), desiredStack());
  }

  @Test
  void serviceStaysOnNodeThatHasItsAbsolutePath() throws IOException {
    String mounts = "volumes: ['/srv/wiki:/wiki', '/etc/timezone:/etc/timezone:ro']";
    pathExistsOn("pi3");
    CliResult plan = deploy(mounts, "--dry-run");
    assertTrue(plan.err().contains("--storage /srv/wiki,"), plan.err());
    assertTrue(plan.out().contains("No, it has data on only one node"), plan.out());
    assertEquals(List.of("/wiki Host on pi3 No"), storage(mounts));

    pathExistsOn("pi2");
    assertEquals(List.of("/wiki Host on pi3 No"), storage(mounts + ", user: other"));
    assertTrue(
        deploy(mounts, "--storage=/srv/wiki", "--dry-run")
            .err()
            .contains("starts without the files in /srv/wiki"));
    assertEquals(List.of("/wiki Host -"), storage(mounts, "--storage=/srv/wiki=external"));
  }

  @Test
  void planEndsWithAddressFailoverAndBackup() throws IOException {
    CliResult plan =
        deploy(
            "volumes: ['./data:/data', '/run/docker.sock:/run/docker.sock'], ports: ['53:53/udp']",
            "--dry-run");

    assertEquals("", plan.err());
    assertTrue(
        plan.out()
            .matches(
                "(?s).*Reachable at: +port 53/udp\nFails over: +Yes\nBacked up: +No, [^\n]*\n"),
        plan.out());
  }
}
