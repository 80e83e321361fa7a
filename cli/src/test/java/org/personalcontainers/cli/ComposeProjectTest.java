package org.personalcontainers.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.cli.command.CliEnvironment;
import org.personalcontainers.cli.command.ExitCode;

/** Tests projects that have several files or a name. */
final class ComposeProjectTest extends ShopStackFixture {
  private CliResult run(String command, String... options) {
    List<String> arguments =
        new ArrayList<>(List.of("stack", command, directory.resolve("app").toString()));
    arguments.addAll(List.of(options));
    return fixture.run(arguments.toArray(String[]::new));
  }

  private String succeed(String command, String... options) {
    CliResult result = run(command, options);
    assertEquals(ExitCode.SUCCESS, result.code(), result.err());
    return result.out();
  }

  @Test
  void mergesOverrideFileOfDirectory() throws IOException {
    String main =
        file(
            "app/compose.yml",
            """
            services:
              web:
                image: a
                command: [serve, "$$HOME"]
                environment: [A=1, B=1]
                ports: ["80:80"]
                dns: [10.0.0.1]
                volumes: [data:/data, ./logs:/logs]
                cap_add: [NET_RAW]
            volumes: {data: {x-size: 2G}}
            """);
    file(
        "app/compose.override.yml",
        """
        services:
          web:
            environment: {B: "${SECRET}"}
            ports: !override ["81:80"]
            dns: !reset []
            cap_add:
            volumes: [./other:/logs]
        volumes:
          data:
        """);
    file("app/.env", "SECRET=hidden");

    assertEquals(
        """
        services:
          web:
            image: a
            command:
              - serve
              - "$$HOME"
            environment:
              - A=1
              - "B=${SECRET}"
            volumes:
              - data:/data
              - ./other:/logs
            cap_add:
              - NET_RAW
            ports:
              - "81:80"
        volumes:
          data:
            x-size: 2G
        """,
        succeed("config"));
    assertEquals(Files.readString(Path.of(main)), fixture.run("stack", "config", main).out());
  }

  @Test
  void extendsServiceWithPathsOfItsOwnDirectory() throws IOException {
    file(
        "app/compose.yml",
        "services: {web: {extends: {file: lib/base.yml, service: app}, image: b}}");
    file(
        "app/lib/base.yml",
        """
        services:
          common: {env_file: a.env, build: ., volumes: ["${DATA:-../data}:/data", named:/n]}
          app: {extends: common, image: a, volumes: [{type: bind, source: conf, target: /conf}]}
          unused: {extends: missing}
        """);

    assertEquals(
        """
        services:
          web:
            env_file: "./lib/a.env"
            build:
              context: "./lib"
            volumes:
              - "./data:/data"
              - named:/n
              - type: bind
                source: "./lib/conf"
                target: /conf
            image: b
        """,
        succeed("config"));
  }

  @Test
  void includedProjectsKeepTheirOwnVariables() throws IOException {
    file(
        "app/compose.yml",
        "include: [a/compose.yml, {path: b/compose.yml}]\nservices: {web: {image: 'web:${TAG:-0}'}}");
    for (String name : List.of("a", "b")) {
      file(
          "app/" + name + "/compose.yml",
          "services: {%s: {image: 'lib:$TAG', environment: [TAG]}}\nnetworks: {default: }"
              .formatted(name));
      file("app/" + name + "/.env", "TAG=" + name);
    }

    String plan = succeed("deploy", "--no-wait");
    assertTrue(Stream.of("web:0", "lib:a", "lib:b").allMatch(plan::contains), plan);

    assertTrue(documentText("stack/app/1").contains("TAG=b"));

    String changed = succeed("deploy", "--dry-run", "--set", "TAG=9");
    assertTrue(
        Stream.of("web:9", "lib:a -> lib:9", "lib:b -> lib:9").allMatch(changed::contains),
        changed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          include: [missing.yml] | x: 1 | compose.yml:1:11: include[0]: ./missing.yml does not exist
          include: [b.yml] | include: [compose.yml] | in a cycle
          include: [b.yml] | services: [ | b.yml:1:
          {include: [b.yml], services: {a: {image: a}}} | services: {a: {image: b}} | defines services.a too
          services: {a: {extends: {file: b.yml, service: c}}} | services: {b: {}} | b.yml has no service "c"
          """)
  void namesPlaceOfError(String main, String other, String expected) throws IOException {
    file("app/compose.yml", main);
    file("app/b.yml", other);

    CliResult result = run("deploy");

    assertEquals(ExitCode.INVALID_INPUT, result.code());
    assertTrue(result.err().contains(expected), result.err());
  }

  @Test
  void choosesNameAsDockerComposeDoes() throws IOException {
    String services = "services: {web: {image: '${COMPOSE_PROJECT_NAME}:1', container_name: x}}\n";
    file("app/compose.yml", services);
    assertTrue(succeed("diff").contains("image: app:1"));

    file("app/compose.yml", "name: shop\n" + services);
    CliResult named = run("deploy", "--no-wait");
    assertEquals("", named.err());
    assertTrue(desiredStack().isPresent());

    file("app/.env", "COMPOSE_PROJECT_NAME=wiki");
    assertTrue(succeed("diff", "-o", "json").contains("\"stack\": \"wiki\""));
    assertTrue(succeed("diff", "-o", "json", "--name", "blog").contains("\"stack\": \"blog\""));
  }

  @Test
  void pipedFileIncludesNothingOutsideCurrentDirectory() throws IOException {
    String text = "name: shop\ninclude: [" + file("private.yml", "services: {a: {image: a}}") + "]";

    CliResult result =
        CliResult.runIn(
            new CliResult.FakeEnvironment(fixture.variables(), CliEnvironment.OutputKind.PIPE),
            text,
            "stack",
            "config",
            "-");

    assertTrue(result.err().contains("outside the current directory"), result.err());
  }
}
