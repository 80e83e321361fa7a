package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;

/** Tests profiles, local files and external resources with the stack commands. */
final class ComposeCompatibilityTest extends ShopStackFixture {
  private static final String EXTERNALS =
      """
      services:
        web: {image: shop, networks: [proxy, host], secrets: [db], configs: [site]}
      networks:
        proxy: {external: true}
        host: {external: true}
        unused: {external: true}
      secrets:
        db: {external: true, name: db_password}
      configs:
        site: {external: {name: site_v1}}
      """;
  private static final String PROFILES =
      "services: {web: {image: shop}, debug: {image: shell, profiles: [debug]}}\n";

  private static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), text);
    }
  }

  private CliResult run(Map<String, String> variables, String input, String... args) {
    Map<String, String> all = new HashMap<>(fixture.variables());
    all.putAll(variables);
    return CliResult.runIn(
        new CliResult.FakeEnvironment(all, CliEnvironment.OutputKind.PIPE), input, args);
  }

  @Test
  void checkDeployAndDryRunReportMissingExternalResources() throws IOException {
    String compose = file("shop.yml", EXTERNALS);
    CliResult deploy = fixture.run("stack", "deploy", compose);
    assertEquals(ExitCode.INVALID_INPUT, deploy.code());
    assertContains(
        deploy.err(),
        "shop.yml:4:3: networks.proxy: external network \"proxy\" does not exist",
        "did you mean \"proxy_traefik\"?",
        "pcctl cluster edit",
        "shop.yml:8:3: secrets.db: external secret \"db_password\" does not exist",
        "pcctl secret set db_password",
        "docker config create site_v1",
        "3 problems");
    assertEquals(Optional.empty(), desiredStack());
    assertEquals(deploy, fixture.run("stack", "deploy", compose, "--dry-run"));
    assertEquals(deploy, fixture.run("stack", "check", compose));
  }

  @Test
  void acceptsResourcesCreatedWithDocker() throws IOException {
    fixture
        .apiFixture()
        .setResourceSource((_, kind) ->
            switch (kind) {
              case NETWORK -> List.of("proxy");
              case CONFIG -> List.of("site_v1");
              case SECRET -> List.of("db_password");
            });
    CliResult result = fixture.run("stack", "deploy", file("shop.yml", EXTERNALS), "--no-wait");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertEquals("", result.err());
  }

  @Test
  void onlyWarnsIfSwarmCannotBeQueried() throws IOException {
    fixture
        .apiFixture()
        .setResourceSource((_, _) -> {
          throw new IOException("no swarm leader");
        });
    CliResult result = fixture.run("stack", "check", file("shop.yml", EXTERNALS));
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertContains(result.err(), "cannot check that external network \"proxy\" exists");
  }

  @Test
  void offlineCheckListsExternalResources() throws IOException {
    CliResult result = fixture.run("stack", "check", file("shop.yml", EXTERNALS), "--offline");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertContains(result.out(), "the cluster must have network \"proxy\", config \"site_v1\"");
  }

  @Test
  void offlineCheckReadsEnvFilesAndSetsTheStackName() throws IOException {
    String compose =
        file("shop.yml", "services: {web: {image: 'a:${PCCTL_STACK}', env_file: bad.env}}\n");
    file("bad.env", "A='unclosed\n");
    CliResult result = fixture.run("stack", "check", compose, "--offline");
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertContains(result.err(), "bad.env:1:");
  }

  @Test
  void enablesProfileByOptionOrVariable() throws IOException {
    String compose = file("shop.yml", PROFILES);
    CliResult without = fixture.run("stack", "deploy", compose, "--dry-run");
    assertFalse(without.out().contains("debug"), without.out());
    assertContains(without.err(), "--profile debug");
    assertContains(
        run(Map.of("COMPOSE_PROFILES", "debug"), "", "stack", "deploy", compose, "--dry-run").out(),
        "debug");
    fixture.run("stack", "deploy", compose, "--profile", "a", "--profile", "debug", "--no-wait");
    assertContains(documentText("stack/shop/1"), "COMPOSE_PROFILES", "a,debug");
  }

  @Test
  void readsEnvFilesOutsideTheDirectoryAndSkipsOptionalOnes() throws IOException {
    String absolute = file("etc/a.env", "FIRST=absolute\n");
    file("b.env", "SECOND=parent\n");
    String compose =
        file(
            "shop/compose.yml",
            "services: {web: {image: a, env_file: [%s, ../b.env, {path: c.env, required: false}]}}"
                .formatted(absolute));
    CliResult result = fixture.run("stack", "deploy", compose, "--no-wait");
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    assertContains(documentText("stack/shop/1"), "FIRST: absolute", "SECOND: parent");
  }

  @Test
  void pipedFileCannotReadOutsideTheCurrentDirectory() throws IOException {
    String text = "services:\n  web: {image: a, env_file: %s}".formatted(file("a.env", "A=1\n"));
    CliResult result = run(Map.of(), text, "stack", "deploy", "-", "--name", "shop");
    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertContains(result.err(), "standard input:2 references", "outside the current directory");
  }
}
