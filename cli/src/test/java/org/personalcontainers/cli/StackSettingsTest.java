package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.ExitCode;

/** Tests the prompts for stack settings and how the values are stored. */
final class StackSettingsTest extends ShopStackFixture {
  private String composeWithSettings() throws IOException {
    return file(
        "shop.yml",
        """
        x-settings:
          DOMAIN: {type: domain, question: 'Under which domain?'}
          PORT: {type: number, default: 8080, question: 'At which port?'}
          HIDDEN_ONE: {default: x}
          TOKEN: {type: secret, question: The token of the shop}
        services: {web: {image: 'shop:1', command: ['${DOMAIN}', '${PORT}', '${TOKEN}']}}
        """);
  }

  private static CliResult assertSuccess(CliResult result) {
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertFalse((result.out() + result.err()).contains("planted"), "a secret was displayed");
    return result;
  }

  /** Returns the latest stack document in the store. */
  private String latestDocument() {
    return cluster
        .documents()
        .tailMap(new org.personalcontainers.manager.store.DocumentName("stack"))
        .values()
        .stream()
        .reduce((_, last) -> last)
        .map(last -> new String(last.content().bytes(), java.nio.charset.StandardCharsets.UTF_8))
        .orElseThrow();
  }

  @Test
  void promptsOnceAndStoresValues() throws IOException {
    fixture.with(CliResult.HIDDEN, " planted ");
    CliResult first =
        assertSuccess(
            fixture.atTerminal(
                "no domain\nshop.example.org\n\n", "stack", "deploy", composeWithSettings()));
    assertTrue(first.err().contains("Under which domain?: "), first.err());
    assertTrue(first.err().contains("invalid domain name"), first.err());
    assertTrue(first.err().contains("At which port? [8080]: "), first.err());
    assertFalse(
        first.err().contains("HIDDEN_ONE"),
        "a setting with a default and no question is not prompted for");
    assertTrue(latestDocument().contains("shop.example.org"), latestDocument());
    assertTrue(
        latestDocument().contains("\" planted \""), "a secret can start and end with spaces");
    CliResult again =
        assertSuccess(fixture.atTerminal("", "stack", "deploy", composeWithSettings()));
    assertFalse(again.err().contains("Under which"), again.err());
    assertTrue(again.out().contains("No changes"), again.out());
    assertSuccess(
        fixture.run("stack", "deploy", composeWithSettings(), "--set", "PORT=9090", "--no-wait"));
    assertTrue(
        latestDocument().contains("9090") && latestDocument().contains("shop.example.org"),
        latestDocument());
  }

  /** For example, Portainer is not deployed without a password. */
  @Test
  void treatsEmptySecretAsUnset() throws IOException {
    String file = file("core.env", "DOMAIN=example.org\nPORTAINER_PASSWORD=\n");
    assertSuccess(fixture.run("stack", "deploy", "core", "--env-file", file, "--no-wait"));
    CliResult again = assertSuccess(fixture.run("stack", "deploy", "core", "--no-wait"));
    assertFalse(again.out().contains("https://portainer.example.org"), again.out());
  }

  @Test
  void keepsTypedSettingsFromEnvFile() throws IOException {
    String login = "me:$2y$05$planted" + "a".repeat(46);
    String file =
        file("core.env", "DOMAIN=example.org\nACCESS_LOG=yes\nDASHBOARD_AUTH='" + login + "'\n");
    assertSuccess(fixture.run("stack", "deploy", "core", "--env-file", file, "--no-wait"));
    assertSuccess(fixture.run("stack", "deploy", "core", "--set", "ACCESS_LOG=no", "--no-wait"));
    assertTrue(latestDocument().contains(login), latestDocument());
  }

  @Test
  void diffShowsChangesWithoutDeploying() throws IOException {
    assertSuccess(fixture.run("stack", "deploy", shop()));
    String before = latestDocument();
    String other = file("shop.yml", "services: {web: {image: 'shop:2'}}\n");
    CliResult diff = assertSuccess(fixture.run("stack", "diff", other));
    assertTrue(diff.out().contains("+ services: {web: {image: 'shop:2'}}"), diff.out());
    assertTrue(diff.out().contains("web      Update"), diff.out());
    assertEquals(before, latestDocument());
    assertTrue(assertSuccess(fixture.run("stack", "diff", shop())).out().contains("is up to date"));
  }

  @Test
  void explainsMissingValuesWithoutTerminal() throws IOException {
    CliResult rejected = fixture.run("stack", "deploy", composeWithSettings());
    assertEquals(ExitCode.INVALID_INPUT, rejected.code());
    assertTrue(rejected.err().contains("--set DOMAIN="), rejected.err());
    assertTrue(rejected.err().contains("TOKEN=... to .env"), rejected.err());
    assertFalse(
        rejected.err().contains("--set TOKEN="), "other users can see command-line arguments");
    assertFalse(rejected.err().contains("PORT is not set"), "it has a default: " + rejected.err());
  }

  @Test
  void endOfInputChangesNothing() throws IOException {
    CliResult rejected = fixture.atTerminal("", "stack", "deploy", composeWithSettings());
    assertEquals(ExitCode.INVALID_INPUT, rejected.code());
    assertTrue(rejected.err().contains("no input received"), rejected.err());
    assertTrue(cluster.documents().isEmpty());
  }
}
