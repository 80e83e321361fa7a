package org.personalcontainers.core.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.app.AppSpec.UrlPath;
import org.personalcontainers.core.app.AppSpec.Web;
import org.personalcontainers.core.app.AppSpec.Web.Hsts;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.HostPath;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

class AppComposeFileTest {
  private static final StackName NAME = new StackName("podinfo");
  private static final DomainName DOMAIN = new DomainName("podinfo.example.org");

  private static final String BCRYPT = "$2y$10$" + "a".repeat(53);
  private static final String MD5 = "$apr1$Zx1./y2Q$" + "b".repeat(22);
  private static final List<BasicAuthLogin> LOGINS =
      List.of(new BasicAuthLogin("me", BCRYPT), new BasicAuthLogin("you", MD5));

  private static AppSpec app(Optional<Web> web, Map<String, String> environment) {
    return app(web, VariableValues.plain(environment));
  }

  private static AppSpec app(Optional<Web> web, VariableValues values) {
    AppSpec.Environment environment = AppSpec.Environment.NONE.with(values);
    return new AppSpec(
        NAME,
        "stefanprodan/podinfo:6.9.2",
        web,
        environment,
        2,
        List.of(),
        AppSpec.Limits.NONE,
        Optional.empty(),
        List.of(),
        List.of());
  }

  private static Web web(String... domains) {
    return new Web(
        List.of(domains).stream().map(DomainName::new).toList(),
        9898,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Hsts.ENABLED,
        Web.EntryPoint.PUBLIC);
  }

  private static ComposeFile parse(AppSpec app, VariableValues secrets) {
    assertEquals(Optional.of(app), AppComposeFile.parse(NAME, AppComposeFile.render(app)));
    return switch (ComposeYaml.parse("app", AppComposeFile.render(app), secrets)) {
      case ComposeParseResult.Parsed(var file, var notices) -> {
        assertEquals(List.of(), notices);
        yield file;
      }
      case ComposeParseResult.Invalid(var problems) -> throw new AssertionError(problems);
    };
  }

  @Test
  void rendersAppFromImageAndDomain() {
    assertEquals(
        """
        services:
          app:
            image: "stefanprodan/podinfo:6.9.2"
            networks: [proxy_isolated]
            deploy:
              replicas: 2
              update_config: {order: stop-first}
              labels:
                traefik.enable: "true"
                traefik.http.routers.podinfo.rule: "Host(`podinfo.example.org`)"
                traefik.http.routers.podinfo.entrypoints: websecure
                traefik.http.routers.podinfo.tls: "true"
                traefik.http.services.podinfo.loadbalancer.server.port: "9898"
                traefik.http.middlewares.podinfo-hsts.headers.stsseconds: "15552000"
                traefik.http.middlewares.podinfo-retry.retry.attempts: "3"
                traefik.http.routers.podinfo.middlewares: "podinfo-hsts,podinfo-retry"
        networks:
          proxy_isolated: {external: true}
        """,
        AppComposeFile.render(app(Optional.of(web("podinfo.example.org")), Map.of())));
  }

  @Test
  void omitsLabelsWithoutDomain() {
    assertEquals(
        """
        services:
          app:
            image: "stefanprodan/podinfo:6.9.2"
            deploy:
              replicas: 2
              update_config: {order: stop-first}
        """,
        AppComposeFile.render(app(Optional.empty(), Map.of())));
  }

  @Test
  void rendersAllOptions() {
    Web web =
        new Web(
            List.of(DOMAIN, new DomainName("www.example.org")),
            80,
            Optional.of(new UrlPath("/api")),
            Optional.of(new UrlPath("/healthz")),
            LOGINS,
            Hsts.DISABLED,
            Web.EntryPoint.PUBLIC);
    AppSpec.Mount mount = new AppSpec.Mount("/opt/docker/config/a", new HostPath("/etc/a"));
    AppSpec.Limits limits = new AppSpec.Limits(Optional.of("256M"), Optional.of("0.5"));
    AppSpec app =
        new AppSpec(
            NAME,
            "nginx",
            Optional.of(web),
            AppSpec.Environment.NONE,
            1,
            List.of(mount),
            limits,
            Optional.empty(),
            List.of(),
            List.of());
    ComposeFile file = parse(app, VariableValues.NONE);
    var labels = file.services().firstEntry().getValue().metadata().deployLabels();
    assertEquals(
        "(Host(`podinfo.example.org`) || Host(`www.example.org`)) && PathPrefix(`/api`)",
        labels.get("traefik.http.routers.podinfo.rule"));
    assertEquals(
        "/healthz", labels.get("traefik.http.services.podinfo.loadbalancer.healthcheck.path"));
    assertEquals(
        "me:" + BCRYPT + ",you:" + MD5,
        labels.get("traefik.http.middlewares.podinfo-auth.basicauth.users"));
    assertEquals(
        "podinfo-auth,podinfo-retry", labels.get("traefik.http.routers.podinfo.middlewares"));
    assertEquals(1, file.services().firstEntry().getValue().resources().mounts().size());
  }

  /** The container gets the value literally, without interpolation. */
  @ParameterizedTest
  @ValueSource(strings = {"$HOME", "${X:?no}", "a: b", "'\"", "- x", "true", "#", "é\n\t", ""})
  void passesEnvironmentValuesLiterally(String value) {
    assertContainsValue(value, VariableValues.plain(Map.of("A", value)));
    Map<VariableName, VariableValue> secret =
        Map.of(new VariableName("A"), new VariableValue.Secret(value));
    assertContainsValue(value, new VariableValues(new TreeMap<>(secret)));
  }

  private static void assertContainsValue(String value, VariableValues values) {
    AppSpec app = app(Optional.empty(), values);
    String text = AppComposeFile.render(app);
    String rendered = parse(app, app.environment().secretValues(values)).document().toString();
    assertTrue(rendered.contains("text=" + value + ","), text + rendered);
  }

  @Test
  void keepsSecretValuesOutOfFile() {
    Map<VariableName, VariableValue> secret =
        Map.of(new VariableName("URL"), new VariableValue.Secret("swordfish"));
    AppSpec app = app(Optional.empty(), new VariableValues(new TreeMap<>(secret)));
    assertEquals(
        """
        services:
          app:
            image: "stefanprodan/podinfo:6.9.2"
            environment:
              URL: ${URL}
            deploy:
              replicas: 2
              update_config: {order: stop-first}
        x-settings:
          URL: {type: secret}
        """,
        AppComposeFile.render(app));
  }

  @Test
  void rejectsInvalidValues() {
    assertThrows(InvalidValueException.class, () -> new UrlPath("healthz"));
    assertThrows(InvalidValueException.class, () -> new UrlPath("/`) || Host(`evil.org"));
    assertThrows(
        InvalidValueException.class,
        () ->
            new Web(
                List.of(DOMAIN),
                0,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Hsts.DISABLED,
                Web.EntryPoint.PUBLIC));
    assertThrows(
        InvalidValueException.class,
        () ->
            new Web(
                List.of(),
                80,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Hsts.DISABLED,
                Web.EntryPoint.PUBLIC));
    assertThrows(
        InvalidValueException.class,
        () ->
            new Web(
                List.of(DOMAIN),
                80,
                Optional.empty(),
                Optional.empty(),
                List.of(LOGINS.getFirst(), new BasicAuthLogin("me", MD5)),
                Hsts.DISABLED,
                Web.EntryPoint.PUBLIC));
    assertThrows(
        InvalidValueException.class,
        () ->
            new AppSpec(
                NAME,
                "a",
                Optional.empty(),
                AppSpec.Environment.NONE,
                -1,
                List.of(),
                AppSpec.Limits.NONE,
                Optional.empty(),
                List.of(),
                List.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "me",
        "me:swordfish",
        "me:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=",
        "me,you:",
        "me you:",
        ":",
        "me:$2y$10$short"
      })
  void rejectsInvalidLoginWithoutEchoingIt(String line) {
    InvalidValueException failure =
        assertThrows(InvalidValueException.class, () -> BasicAuthLogin.parse(line));
    assertFalse(failure.toString().contains("swordfish"), failure.toString());
  }

  @Test
  void readsBackAppWithDefaultOptions() {
    AppSpec app = app(Optional.of(web("a.example.org")), Map.of());
    assertEquals(Optional.of(app), AppComposeFile.parse(NAME, AppComposeFile.render(app)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "services: {}", "services: {app: {image: a, volumes: [/data]}}"})
  void findsNoAppInOtherFiles(String text) {
    assertEquals(Optional.empty(), AppComposeFile.parse(NAME, text));
  }
}
