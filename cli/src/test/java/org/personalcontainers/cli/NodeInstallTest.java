package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.core.spec.JoinFile;
import org.personalcontainers.core.spec.yaml.JoinFileResult;
import org.personalcontainers.core.spec.yaml.JoinYaml;
import org.yaml.snakeyaml.Yaml;

/** Tests the options and the user-data. NodeInstallOnNodesTest covers SSH. */
final class NodeInstallTest {
  private static final String CLOUD_INIT = "--cloud-init --repository https://apt.example.org/";

  @TempDir Path directory;
  private final Map<String, String> variables = new HashMap<>();

  private CliResult install(String arguments) {
    List.of("PCCTL_RUN", "PCCTL_UNITS", "HOME")
        .forEach(name -> variables.put(name, directory.toString()));
    return CliResult.runIn(
        new CliResult.FakeEnvironment(variables, CliEnvironment.OutputKind.PIPE),
        "",
        ("node install " + arguments).split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "--dry-run, specify either hosts or --cloud-init",
    "pi1 --cloud-init, specify either hosts or --cloud-init",
    "pi1, this build of pcctl has no default repository",
    "--cloud-init, --cloud-init needs an apt repository",
    "--cloud-init --packages ., conflicting options",
    "pi1 --manager pi1, --manager requires --cloud-init",
    "pi1 --packages /nonexistent, no personal-containers-agent_*.deb in /nonexistent",
    "pi1 --repository http://example.org, cannot be downloaded securely",
    "pi1 --repository https://example.org/;reboot, invalid repository URL",
    "pi1 --repository https://example.org --repository-key pom.xml, ASCII-armored public key",
    "pi1 --repository https://example.org --subnet 10.0.0.1, invalid subnet",
  })
  void rejectsInvalidOptions(String arguments, String message) {
    CliResult result = install(arguments);
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.err());
    assertTrue(result.err().contains(message), result.err());
  }

  @Test
  void explainsHowToBuildPackagesInCheckout() {
    variables.put("PCCTL_CHECKOUT", directory.toString());
    assertTrue(install("pi1").err().contains("mvn -pl agent,manager,cli -am package"));
  }

  @Test
  void userDataForNewClusterHasScriptAndJoinFile() throws IOException {
    CliResult result =
        install(CLOUD_INIT + " --new-cluster lab --manager pi1.local --manager 10.0.0.2");
    assertTrue(result.out().startsWith("#cloud-config\n"), result.err());
    JoinFile file = joinFile(result);
    assertEquals("lab [pi1.local, 10.0.0.2]", file.cluster() + " " + file.managers());
    Path script = Path.of("src/main/resources/org/personalcontainers/cli/install/install-node.sh");
    assertEquals(Files.readString(script), content(result, "install-node.sh"));
    assertTrue(result.out().contains(" install --repository https://apt.example.org &&"));
    assertTrue(
        result.err().contains("run on pi1.local: sudo pcctl cluster bootstrap"), result.err());
    assertFalse(result.err().contains(file.key().reveal()));
  }

  @Test
  void usesRepositoryOfRelease() {
    variables.put("PCCTL_REPOSITORY", "https://release.example.org");
    assertTrue(install("--cloud-init").out().contains("--repository https://release.example.org"));
  }

  @Test
  void userDataForExistingClusterHasNewKeyUnlessDryRun() throws IOException {
    try (CliFixture _ = CliFixture.of("nothing-to-do", directory)) {
      assertFalse(content(install(CLOUD_INIT + " --dry-run"), "join.yml").contains("key:"));
      String file = content(install(CLOUD_INIT), "join.yml");
      assertTrue(file.matches("cluster: .home.\nkey: pc-.*\nmanagers: .*, .*, .*\n"), file);
    }
  }

  private static JoinFile joinFile(CliResult result) {
    JoinFileResult parsed = JoinYaml.parse("join.yml", content(result, "join.yml"));
    return assertInstanceOf(JoinFileResult.Valid.class, parsed).file();
  }

  private static String content(CliResult result, String name) {
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    Map<String, List<Map<String, String>>> userData = new Yaml().load(result.out());
    return userData.getOrDefault("write_files", List.of()).stream()
        .filter(file -> file.getOrDefault("path", "").endsWith(name))
        .map(file -> file.getOrDefault("content", ""))
        .findFirst()
        .orElseThrow();
  }
}
