package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.node.Observation;
import org.personalcontainers.core.spec.yaml.ClusterYaml;
import org.personalcontainers.core.status.BlockStatus;
import org.personalcontainers.core.status.NodeStatus;
import org.personalcontainers.manager.control.state.FakeClusterAccess;

/** Tests stacks that are listed in cluster.yml against the real API. */
final class SpecStackTest {
  @TempDir Path directory;
  private CliFixture fixture;

  @BeforeEach
  void open() throws IOException {
    fixture = CliFixture.of("stack-in-spec-not-deployed", directory);
  }

  @AfterEach
  void close() throws IOException {
    fixture.close();
  }

  private String blog() throws IOException {
    Path file = directory.resolve("blog.yml");
    String text = "services: {web: {image: a, hostname: '$DASHBOARD_USER-${MORE:-none}'}}\n";
    return Files.writeString(file, text).toString();
  }

  private String storedDocuments() {
    return fixture.apiFixture().cluster().documents().values().stream()
        .map(document -> document.content().text())
        .reduce("", String::concat);
  }

  @Test
  void reportsListedStackThatIsNotDeployed() {
    String status = fixture.run("cluster", "status").out();
    assertTrue(status.contains("the stack is in cluster.yml but is not deployed"), status);
    assertTrue(status.contains("pcctl stack deploy core"), status);
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", "core").code());
    String after = fixture.run("cluster", "status").out();
    assertFalse(after.contains("pcctl stack deploy core"), after);
  }

  @Test
  void usesSettingsFromSpec() throws IOException {
    String status = fixture.run("cluster", "status").out();
    assertTrue(status.contains("its settings in cluster.yml have changed"), status);
    CliResult result = fixture.run("stack", "deploy", blog(), "--set", "MORE=some", "--yes");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(storedDocuments().contains("admin-some"), storedDocuments());
    String after = fixture.run("cluster", "status").out();
    assertFalse(after.contains("its settings in cluster.yml have changed"), after);
  }

  @Test
  void rejectsValueThatConflictsWithSpec() throws IOException {
    CliResult result =
        fixture.run("stack", "deploy", blog(), "--set", "DASHBOARD_USER=me", "--yes");
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains("conflicts with the value in cluster.yml"), result.err());
    assertTrue(result.err().contains("pcctl cluster edit"), result.err());
    CliResult same =
        fixture.run("stack", "deploy", blog(), "--set", "DASHBOARD_USER=admin", "--yes");
    assertEquals(ExitCode.SUCCESS, same.code(), same.err());
  }

  @Test
  void warnsWhenRemovedStackIsStillListed() {
    CliResult result = fixture.run("stack", "rm", "blog", "--yes");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.err().contains("the stack is still listed in cluster.yml"), result.err());
  }

  private CliResult applyStacks(String stacks) throws IOException {
    String yaml = ClusterYaml.print(fixture.apiFixture().cluster().state().orElseThrow().spec());
    String others = yaml.substring(0, yaml.indexOf("stacks:"));
    Path file = Files.writeString(directory.resolve("cluster.yml"), others + "stacks:\n" + stacks);
    return fixture.run("cluster", "apply", "--yes", "--file", file.toString());
  }

  @Test
  void applyDeploysNewlyListedStack() throws IOException {
    CliResult result = applyStacks("  core: {set: {domain: example.org}}\n");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertTrue(result.out().contains("deploy stack core"), result.out());
    assertTrue(storedDocuments().contains("admin.example.org"), storedDocuments());
    applyStacks("  core: {set: {domain: example.net}}\n");
    assertTrue(storedDocuments().contains("admin.example.net"), storedDocuments());
    String status = fixture.run("cluster", "status").out();
    assertFalse(status.contains("pcctl stack deploy core"), status);
  }

  @Test
  void leavesStackWithMissingInputToOperator() throws IOException {
    CliResult result = applyStacks("  httpd: {}\n  mine: {}\n");
    assertTrue(result.out().contains("run: pcctl stack deploy httpd"), result.out());
    assertTrue(result.out().contains("pcctl stack deploy FILE --name mine"), result.out());
    CliResult withSettings = applyStacks("  httpd: {set: {httpd_domain: a.example.org}}\n");
    assertTrue(withSettings.out().contains("deploy stack httpd"), withSettings.out());
  }

  @Test
  void deploysListedCatalogueStackWithItsFilesAndPasswords() throws IOException {
    // Otherwise each command would wait a minute for the nodes to report their block volumes.
    FakeClusterAccess cluster = fixture.apiFixture().cluster();
    for (NodeStatus status : cluster.lastPass().orElseThrow().input().statuses().values()) {
      NodeStatus withBlocks = status.toBuilder().blocks(Optional.of(BlockStatus.NONE)).build();
      cluster.observe(status.node(), new Observation.Reachable(withBlocks, List.of()));
    }
    List<String> names = List.of("postgres", "registry", "verdaccio");
    String out =
        applyStacks(
                "  postgres: {}\n  registry: {set: {domain: a.org}}\n  verdaccio: {set: {domain: a.org}}\n")
            .out();
    for (String name : names) {
      assertTrue(out.contains("deploy stack " + name), out);
    }
    String passwords = fixture.run("stack", "password", "registry").out();
    assertTrue(passwords.contains("ADMIN_PASSWORD"), passwords);

    applyStacks("  registry: {set: {domain: b.org}}\n");
    assertTrue(storedDocuments().contains("registry.b.org"));
    assertEquals(passwords, fixture.run("stack", "password", "registry").out());
  }

  @Test
  void reusesValuesFromEarlierDeployment() throws IOException {
    fixture.run("stack", "deploy", blog(), "--set", "MORE=some", "--yes");
    applyStacks("  blog: {set: {dashboard_user: boss}}\n");
    assertTrue(storedDocuments().contains("boss-some"), storedDocuments());
  }

  @Test
  void removedStackStaysRemovedUntilItsSettingsChange() throws IOException {
    applyStacks("  core: {set: {domain: example.org}}\n");
    fixture.run("stack", "rm", "core", "--yes");
    applyStacks("  core: {set: {domain: example.org}}\n  mine: {}\n");
    String status = fixture.run("cluster", "status").out();
    assertTrue(status.contains("Run: pcctl stack deploy core"), status);
    applyStacks("  core: {set: {domain: example.net}}\n");
    assertTrue(storedDocuments().contains("admin.example.net"), storedDocuments());
  }
}
