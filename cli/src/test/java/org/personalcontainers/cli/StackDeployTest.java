package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.cli.command.ExitCode;

/** Tests {@code pcctl stack deploy} against the real API. */
final class StackDeployTest extends ShopStackFixture {
  @Test
  void showsChangesDeploysAndWatches() throws IOException {
    CliResult result = fixture.run("stack", "deploy", shop());
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals("", result.err());
    assertTrue(result.out().startsWith("SERVICE  CHANGE\nweb      Create\n"), result.out());
    assertTrue(result.out().endsWith("web  Running  1/1\n"), result.out());
    String list = fixture.run("stack", "ls").out();
    assertTrue(list.contains("shop  Running  1/1"), list);
  }

  @Test
  void unchangedRedeploymentChangesNothing() throws IOException {
    fixture.run("stack", "deploy", shop());
    int waits = cluster.waits();
    CliResult again = fixture.run("stack", "deploy", shop());
    assertEquals(ExitCode.SUCCESS, again.code(), again.err());
    assertTrue(again.out().startsWith("No changes: stack shop is up to date\n"), again.out());
    assertEquals(waits, cluster.waits(), "a stack that is already running is not waited for");
  }

  @Test
  void dryRunDoesNotDeploy() throws IOException {
    CliResult result = fixture.run("stack", "deploy", shop(), "--dry-run");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals(
        """
        SERVICE  CHANGE
        web      Create

        Changes to service web:
          + image: shop:1

        Reachable at:  No address. To add one, use --domain HOST
        Fails over:    Yes
        Backed up:     It has no data
        """,
        result.out());
    assertEquals(Optional.empty(), desiredStack());
  }

  @Test
  void mergesVariablesFromDotEnvFilesAndOptions() throws IOException {
    String compose = file("shop/compose.yml", "services: {web: {image: 'shop:${A}${B}${C}'}}\n");
    file("shop/.env", "A=a\nB=a\nC=a\n");
    String more = file("more.env", "B=b\nC=b\n");
    CliResult result =
        fixture.run("stack", "deploy", compose, "--env-file", more, "--set", "C=c", "--no-wait");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    String document = cluster.documents().toString();
    assertTrue(document.contains("stack/shop/1"), document);
    assertTrue(documentText("stack/shop/1").contains("shop:abc"), documentText("stack/shop/1"));
  }

  @Test
  void uploadsConfigsAndEnvFiles() throws IOException {
    String compose =
        file(
            "shop/compose.yml",
            """
            services: {web: {image: shop, configs: [c], env_file: w.env}}
            configs: {c: {file: conf/a.txt}}
            """);
    file("shop/conf/a.txt", "hello");
    file("shop/w.env", "GREETING='good day'\n");
    assertEquals(ExitCode.SUCCESS, fixture.run("stack", "deploy", compose, "--no-wait").code());
    String document = documentText("stack/shop/1");
    assertTrue(document.contains("aGVsbG8="), document);
    assertTrue(document.contains("good day"), document);
  }

  @Test
  void reportsMissingReferencedFile() throws IOException {
    String compose =
        file("shop/compose.yml", "services: {web: {image: a}}\nconfigs: {c: {file: b}}");
    CliResult result = fixture.run("stack", "deploy", compose);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains("references ./b, which does not exist"), result.err());
  }

  @Test
  void listsAllErrorsAndDeploysNothing() throws IOException {
    String compose = file("shop.yml", "services: {web: {image: '${X}', port: 80}, db: {}}\n");
    for (String command : List.of("deploy", "check")) {
      CliResult result = fixture.run("stack", command, compose);
      assertEquals(ExitCode.INVALID_INPUT, result.code());
      for (String part : List.of("shop.yml:1", "X", "port", "image is missing")) {
        assertTrue(result.err().contains(part), result.err());
      }
    }
    assertEquals(Optional.empty(), desiredStack());
  }

  @Test
  void rejectsOversizedFileLocally() throws IOException {
    String compose = file("shop.yml", "services: {web: {image: a}}\n" + "# x\n".repeat(1_300_000));
    CliResult result = fixture.run("stack", "deploy", compose);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(
        result.err().contains("exceeds the maximum compose file size of 1024 KB"), result.err());
  }

  @Test
  void rejectsStackTooLargeForStore() throws IOException {
    String compose = file("shop.yml", "services: {web: {image: a}}\n#" + "x".repeat(300_000));
    CliResult result = fixture.run("stack", "deploy", compose);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains("the limit is 262089"), result.err());
  }

  @ParameterizedTest
  @CsvSource({
    "cores, no built-in stack has that name",
    "a/b.yml, check the path",
    "http://example.org/a.yml, refusing to download",
  })
  void rejectsInvalidSource(String source, String expected) {
    CliResult result = fixture.run("stack", "deploy", source);
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains(expected), result.err());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "../x", "$(id)", "-x", "é", ""})
  void rejectsInvalidStackName(String name) throws IOException {
    CliResult result = fixture.run("stack", "deploy", shop(), "--name", name);
    assertEquals(ExitCode.INVALID_INPUT, result.code(), result.err());
    for (String command : List.of("rm", "rollback")) {
      assertEquals(ExitCode.INVALID_INPUT, fixture.run("stack", command, "--", name).code());
    }
  }

  @Test
  void standardInputNeedsName() {
    CliResult.FakeEnvironment environment =
        new CliResult.FakeEnvironment(
            fixture.variables(), org.personalcontainers.cli.command.CliEnvironment.OutputKind.PIPE);
    String text = "services: {web: {image: shop}}";
    CliResult nameless = CliResult.runIn(environment, text, "stack", "deploy", "-");
    assertEquals(ExitCode.INVALID_INPUT, nameless.code());
    CliResult named =
        CliResult.runIn(environment, text, "stack", "deploy", "-", "--name", "shop", "--no-wait");
    assertEquals(ExitCode.SUCCESS, named.code(), named.err());
    assertTrue(desiredStack().isPresent());
  }
}
