package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.personalcontainers.manager.api.UserApiFixture.ROOT;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.control.ApplySpecResult.Outcome;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.api.workload.Catalogue;
import org.personalcontainers.core.api.workload.DeployComposeRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.api.workload.DeployStackRequest.SourceType;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.ScaleStackRequest;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.api.UserApiFixture.Client;

/** Tests the endpoints that deploy an app, a built-in stack or compose text. */
@ResourceLock("StackFileWriter.LOCK")
class DeployFormsTest {
  private static final String PLAIN = "services:\n  web:\n    image: nginx:1\n";
  private static final String WITH_FILES =
      """
      services:
        web:
          image: nginx:1
          env_file: [common.env, web.env]
          environment: {TOKEN: "${API_TOKEN}", TAG: "${TAG}"}
          volumes: ["./run.sh:/run.sh", "./data:/data"]
          configs: [large]
          secrets: [key]
        db:
          image: redis:1
          env_file: common.env
      configs:
        large: {file: ./large.conf}
      secrets:
        key: {file: ./key.pem}
      """;

  private final StackApiFixture stacks = new StackApiFixture();
  private final UserApiFixture users = stacks.users();

  private static <Q, R> ApiCall<Q, R> call(ApiEndpoint<Q, R> endpoint, String stack) {
    return endpoint.with(ApiParameters.STACK, new StackName(stack));
  }

  private static ApiCall<?, DeployStackResult> app(String name, String fields) {
    return app(WorkloadApi.CREATE_APP, name, "'image': 'nginx:1', " + fields);
  }

  private static ApiCall<?, DeployStackResult> app(
      ApiEndpoint<AppChange, DeployStackResult> endpoint, String name, String fields) {
    byte[] json = ("{" + fields + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return call(endpoint, name).withBody(JsonCodec.of(AppChange.class).read(json));
  }

  private static String add(String field, String item) {
    return "'%s': {'add': ['%s'], 'remove': []}".formatted(field, item);
  }

  private static String env(String pairs) {
    return "'env': {'set': {%s}, 'setSecret': {}, 'remove': []}".formatted(pairs);
  }

  private AppSpec deployedApp(String name) throws InterruptedException {
    return source(name).requireApp(new StackName(name));
  }

  private static ApiCall<?, DeployStackResult> builtIn(String name, Map<String, String> values) {
    return call(WorkloadApi.DEPLOY_FROM_CATALOGUE, name)
        .withBody(new Catalogue.DeployRequest(new TreeMap<>(values), Optional.empty()));
  }

  /** A revision of 0 creates the stack. */
  private static ApiCall<?, DeployStackResult> compose(String name, String text, int revision) {
    return call(WorkloadApi.DEPLOY_COMPOSE, name)
        .withBody(
            new DeployComposeRequest(
                text, new TreeMap<>(), Optional.of(revision).filter(number -> number > 0)));
  }

  private DeployStackResult deploy(ApiCall<?, DeployStackResult> call) throws InterruptedException {
    DeployStackResult result = users.ok(ROOT, call);
    stacks.executePlan();
    return result;
  }

  private ApiError error(ApiCall<?, ?> call) throws InterruptedException {
    return JsonCodec.of(ApiError.class).read(users.send(ROOT, call).body());
  }

  private StackSource source(String name) throws InterruptedException {
    return users.ok(ROOT, call(WorkloadApi.GET_STACK_SOURCE, name));
  }

  private Catalogue.Setting setting(String stack, String name) throws InterruptedException {
    return users.ok(ROOT, call(WorkloadApi.GET_CATALOGUE_FORM, stack)).settings().stream()
        .filter(setting -> setting.name().value().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static List<Integer> lines(ApiError error) {
    return error.locations().orElseThrow().stream().map(ApiError.Location::line).toList();
  }

  @Test
  void createsAppThatCanBeReadBack() throws InterruptedException {
    ApiCall<?, DeployStackResult> wiki =
        app(
            "wiki",
            String.join(
                ", ",
                add("domains", "wiki.example.org"),
                "'port': 3000, 'replicas': 2, 'memory': '64M'",
                env("'TZ': 'UTC', 'DB_PASSWORD': 'canary'"),
                add("volumes", "/opt/docker/services/wiki:/data")));
    DeployStackResult plan = users.ok(ROOT, wiki.with(ApiParameters.DRY_RUN, true));
    assertEquals(Outcome.DRY_RUN, plan.outcome());
    assertTrue(plan.notices().toString().contains("deploy core"), plan.notices().toString());
    assertEquals(Outcome.CHANGED, deploy(wiki).outcome());

    StackSource source = source("wiki");
    AppSpec app = AppComposeFile.parse(new StackName("wiki"), source.text()).orElseThrow();
    assertEquals("app nginx:1", source.file());
    assertEquals(3000, app.web().orElseThrow().port());
    assertEquals(2, app.replicas());
    assertEquals(Optional.of("64M"), app.limits().memory());
    assertFalse(source.text().contains("canary"));
    assertTrue(stacks.storedRevisions("wiki").getFirst().contains("canary"));
    assertEquals(409, users.status(ROOT, wiki));

    String edited = source.text().replace("nginx:1", "nginx:2");
    assertFalse(deploy(compose("wiki", edited, 1)).notices().toString().contains("app update"));
    assertEquals("app nginx:2", source("wiki").file());
    assertTrue(source("wiki").app());
    assertTrue(stacks.storedRevisions("wiki").getFirst().contains("canary"));
    String extended = edited.replace("    deploy:", "    user: www\n    deploy:");
    assertTrue(deploy(compose("wiki", extended, 2)).notices().toString().contains("app update"));
  }

  @Test
  void fileNameDoesNotMakeStackAnApp() throws InterruptedException {
    deploy(
        call(WorkloadApi.DEPLOY_STACK, "shop")
            .withBody(
                new DeployStackRequest("app v2.yml", PLAIN, new TreeMap<>(), new TreeMap<>())));
    deploy(compose("shop", PLAIN.replace(":1", ":2"), 1));
    assertEquals("app v2.yml", source("shop").file());
    assertFalse(source("shop").app());
  }

  @Test
  void updateChangesOnlyNamedSettingsAndKeepsSecrets() throws InterruptedException {
    deploy(
        app(
            "wiki",
            add("domains", "wiki.example.org")
                + ", 'port': 3000, "
                + env("'DB_PASSWORD': 'canary'")));
    AppSpec before = deployedApp("wiki");

    deploy(app(WorkloadApi.UPDATE_APP, "wiki", "'image': ':2'"));

    assertEquals("nginx:2", deployedApp("wiki").image());
    assertEquals(before.web(), deployedApp("wiki").web());
    assertTrue(stacks.storedRevisions("wiki").getFirst().contains("canary"));
    assertEquals(
        ErrorCode.UNPROCESSABLE,
        error(app(WorkloadApi.UPDATE_APP, "other", "'replicas': 2")).code());
  }

  @Test
  void replacementRemovesLoginsOnlyOnRequest() throws InterruptedException {
    String domain = add("domains", "wiki.example.org");
    deploy(app("wiki", domain + ", " + add("logins", "me:$2y$10$" + "a".repeat(53))));
    String omitted = "'image': 'nginx:1', " + domain;

    assertEquals(
        ErrorCode.UNPROCESSABLE, error(app(WorkloadApi.DEPLOY_APP, "wiki", omitted)).code());
    assertEquals(1, deployedApp("wiki").logins().size());

    deploy(app(WorkloadApi.DEPLOY_APP, "wiki", omitted + ", 'open': true"));
    assertEquals(List.of(), deployedApp("wiki").logins());
  }

  @Test
  void replacementReportsThatItResetsOmittedSettings() throws InterruptedException {
    deploy(app("wiki", "'replicas': 2"));
    String fields = "'image': 'nginx:1', 'internal': true";

    assertEquals(
        Optional.of(true),
        users.ok(ROOT, app(WorkloadApi.DEPLOY_APP, "wiki", fields).dryRun()).resetsApp());
    assertEquals(
        Optional.empty(),
        users
            .ok(ROOT, app(WorkloadApi.DEPLOY_APP, "wiki", fields + ", 'replicas': 3").dryRun())
            .resetsApp());
  }

  @Test
  void appErrorNamesField() throws InterruptedException {
    Map<String, String> cases =
        Map.of(
            "domains",
            add("domains", "a b"),
            "port",
            add("domains", "a.example.org") + ", 'port': 0",
            "replicas",
            "'replicas': -1",
            "memory",
            "'memory': '5'",
            "env",
            env("'1': 'x'"),
            "volumes",
            add("volumes", "./a:/a"));
    for (Map.Entry<String, String> invalid : cases.entrySet()) {
      String message = error(app("wiki", invalid.getValue())).message();
      assertTrue(message.startsWith(invalid.getKey() + ": "), message);
    }
  }

  @Test
  void deployerCannotRunOrEditPrivilegedStacks() throws InterruptedException {
    Client deployer = users.add("anna", UserRole.DEPLOYER);
    String privileged = PLAIN + "    cap_add: [SYS_ADMIN]\n";
    deploy(compose("tool", privileged, 0));
    assertEquals(403, users.status(deployer, compose("tool", PLAIN, 1)));
    assertEquals(403, users.status(deployer, compose("shop", privileged, 0)));
    assertEquals(403, users.status(deployer, app("wiki", add("volumes", "/etc:/e"))));
    assertEquals(403, users.status(deployer, builtIn("core", Map.of())));
    assertEquals(403, users.status(deployer, withEmail("postgres")));
    assertEquals(200, users.status(deployer, builtIn("postgres", Map.of())));
  }

  @Test
  void everyBuiltInStackPassesDryRunWithItsRequiredValues() throws Exception {
    users.fixture().setResourceSource((_, _) -> List.of("mosquitto_clients"));
    stacks.observeHardware("pi1", false);
    SpecRevision spec = users.ok(ROOT, ControlApi.GET_SPEC.call());
    String yaml =
        Files.readString(Path.of("src/test/resources/plans/stack-runs/cluster.yml"))
            .replace("208/28", "208/28, addresses: {pihole1: 192.168.1.53, pihole2: 192.168.1.54}")
            .replace("1.11}", "1.11, labels: {pihole: '1'}}")
            .replace("media:", "pihole: '2', media:");
    users.ok(ROOT, ControlApi.APPLY_SPEC.call(new SpecRevision(spec.revision(), yaml)));
    List<Catalogue.Entry> entries = users.ok(ROOT, WorkloadApi.LIST_CATALOGUE.call()).entries();
    assertEquals(StackCatalogue.names().size(), entries.size());
    for (Catalogue.Entry entry : entries) {
      String name = entry.name().value();
      Map<String, String> values = new TreeMap<>();
      for (Catalogue.Setting setting :
          users.ok(ROOT, call(WorkloadApi.GET_CATALOGUE_FORM, name)).settings()) {
        assertFalse(setting.question().contains("${"), setting.question());
        if (setting.required()) {
          values.put(
              setting.name().value(),
              setting.name().value().endsWith("_DEVICE") ? "/dev/ttyACM0" : "example.org");
        }
      }
      assertEquals(
          Outcome.DRY_RUN,
          users.ok(ROOT, builtIn(name, values).with(ApiParameters.DRY_RUN, true)).outcome(),
          name);
    }
  }

  @Test
  void keepsSettingsAndNeverReturnsSecretsOrHashes() throws InterruptedException {
    Map<String, String> values =
        Map.of(
            "DOMAIN",
            "example.org",
            "DASHBOARD_AUTH",
            "me:canary",
            "PORTAINER_PASSWORD",
            "canary-canary");
    deploy(builtIn("core", values));
    assertTrue(stacks.storedRevisions("core").getFirst().matches("(?s).*me:\\$+2y.*"));
    assertEquals(Outcome.UNCHANGED, deploy(builtIn("core", values)).outcome());
    assertEquals(Outcome.UNCHANGED, deploy(builtIn("core", Map.of())).outcome());

    assertEquals(Optional.of("example.org"), setting("core", "DOMAIN").value());
    assertTrue(setting("core", "DASHBOARD_AUTH").stored());
    assertTrue(setting("core", "PORTAINER_PASSWORD").stored());
    assertTrue(
        users.ok(ROOT, WorkloadApi.LIST_CATALOGUE.call()).entries().stream()
            .anyMatch(it -> it.name().value().equals("core") && it.deployed()));
    ApiCall<?, ?> change =
        builtIn(
            "core", Map.of("DASHBOARD_AUTH", "me:canary2", "PORTAINER_PASSWORD", "canary-canary2"));
    for (ApiCall<?, ?> call :
        List.of(
            call(WorkloadApi.GET_CATALOGUE_FORM, "core"),
            change.with(ApiParameters.DRY_RUN, true),
            builtIn("core", Map.of("DASHBOARD_AUTH", "canary")))) {
      String response = UserApiFixture.text(users.send(ROOT, call));
      assertFalse(response.matches("(?s).*(canary|2y\\$+08).*"), response);
    }
  }

  @Test
  void formShowsValuesFromClusterYaml() throws Exception {
    assertTrue(error(builtIn("netdata", Map.of())).message().startsWith("values.DOMAIN: "));
    assertTrue(error(builtIn("core", Map.of("TYPO", "1"))).message().startsWith("values.TYPO: "));
    stacks.applySpec("ingress: {domain: example.org}\n");
    assertTrue(setting("core", "DOMAIN").fixed());
    Catalogue.Setting domain = setting("netdata", "DOMAIN");
    assertEquals(Optional.of("example.org"), domain.value());
    assertFalse(domain.fixed() || domain.required());
  }

  private static ApiCall<?, DeployStackResult> withEmail(String name) {
    return call(WorkloadApi.DEPLOY_FROM_CATALOGUE, name)
        .withBody(new Catalogue.DeployRequest(new TreeMap<>(), Optional.of("me@example.org")));
  }

  @Test
  void savesEmailAddressExceptInDryRun() throws InterruptedException {
    users.ok(ROOT, withEmail("core").with(ApiParameters.DRY_RUN, true));
    assertTrue(users.ok(ROOT, call(WorkloadApi.GET_CATALOGUE_FORM, "core")).asksEmail());
    deploy(withEmail("core"));
    assertFalse(users.ok(ROOT, call(WorkloadApi.GET_CATALOGUE_FORM, "core")).asksEmail());
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static ApiCall<?, DeployStackResult> withUploads(String text) {
    SortedMap<LocalFilePath, String> files = new TreeMap<>();
    files.put(LocalFilePath.of("common.env"), base64("LEVEL=info\nPRICE='$5 \"each\"'\n"));
    files.put(LocalFilePath.of("web.env"), base64("LEVEL=debug\nTAG=ignored\n"));
    files.put(
        LocalFilePath.of("large.conf"),
        base64(new Random(1).ints(2000).boxed().toList().toString()));
    files.put(LocalFilePath.of("key.pem"), base64("key"));
    SortedMap<BindSourcePath, BindSource> binds = new TreeMap<>();
    binds.put(
        BindSourcePath.of("run.sh"),
        new BindSource(SourceType.EXECUTABLE_FILE, Optional.of(base64("true"))));
    binds.put(BindSourcePath.of("data"), new BindSource(SourceType.NONE, Optional.empty()));
    VariableValues values = VariableValues.plain(Map.of("API_TOKEN", "t", "TAG", "v1"));
    return call(WorkloadApi.DEPLOY_STACK, "shop")
        .withBody(
            new DeployStackRequest(
                "shop.yml",
                text,
                values.byName(),
                files,
                Optional.of(binds),
                Optional.empty(),
                Optional.empty()));
  }

  @Test
  void editEqualsDeploymentWithSameFilesAndValues() throws InterruptedException {
    deploy(withUploads(WITH_FILES));
    String edited = WITH_FILES.replace("nginx:1", "nginx:2");
    assertEquals(1, deploy(compose("shop", edited, 1)).services().size());
    assertEquals("shop.yml", source("shop").file());
    assertEquals(Outcome.UNCHANGED, deploy(withUploads(edited)).outcome());
  }

  @Test
  void editOfBuiltInStackKeepsPasswordAndFiles() throws InterruptedException {
    assertTrue(deploy(builtIn("influxdb", Map.of("RETENTION", "7d"))).passwords().isPresent());
    String edited = "# edited\n" + source("influxdb").text();
    assertEquals(Outcome.UNCHANGED, deploy(compose("influxdb", edited, 1)).outcome());
  }

  @Test
  void editKeepsScaleUnlessItChangesReplicas() throws InterruptedException {
    deploy(compose("shop", PLAIN, 0));
    deploy(
        call(WorkloadApi.SCALE_STACK, "shop")
            .withBody(new ScaleStackRequest(new TreeMap<>(Map.of(new ServiceName("web"), 3)))));
    deploy(compose("shop", PLAIN.replace(":1", ":2"), 2));
    assertEquals(
        List.of(ServiceOverride.ofReplicas(3)), List.copyOf(source("shop").overrides().values()));
    deploy(compose("shop", PLAIN + "    deploy: {replicas: 2}\n", 3));
    assertEquals(Map.of(), source("shop").overrides());
  }

  @Test
  void rejectsEditOfOutdatedRevision() throws InterruptedException {
    assertEquals(409, users.status(ROOT, compose("shop", PLAIN, 1)));
    deploy(compose("shop", PLAIN, 0));
    assertEquals(409, users.status(ROOT, compose("shop", PLAIN, 0)));
    deploy(compose("shop", PLAIN.replace(":1", ":2"), 1));
    assertEquals(409, users.status(ROOT, compose("shop", PLAIN, 1)));
    stacks.deployAndFail("shop", PLAIN.replace(":1", ":3"));
    assertEquals(200, users.status(ROOT, compose("shop", PLAIN, 2)));
  }

  @Test
  void reportsUnavailableFilesAtTheirLines() throws InterruptedException {
    String text = WITH_FILES.replace("${API_TOKEN}", "t").replace("${TAG}", "v1");
    ApiError error = error(compose("shop", text, 0));
    assertEquals(List.of(4, 6, 11, 13, 15), lines(error));
    assertTrue(error.problems().getFirst().contains("pcctl stack deploy"));

    deploy(withUploads(WITH_FILES));
    String edited = WITH_FILES.replace("common.env, ", "").replace(":/run.sh", ":/run.sh:rw");
    assertEquals(List.of(4, 6), lines(error(compose("shop", edited, 1))));
  }

  @Test
  void reportsPositionsInComposeTextAndClusterYaml() throws Exception {
    ApiError.Location typo =
        error(compose("shop", PLAIN + "    prots: []\n", 0)).locations().orElseThrow().getFirst();
    assertEquals(List.of(4, 5), List.of(typo.line(), typo.column()));
    assertTrue(typo.hint().orElseThrow().contains("ports"), typo.toString());
    for (String extra : List.of("ingres: {}\n", "stacks: {core: {set: {typo: a}}}\n")) {
      assertEquals(
          List.of(8), lines(JsonCodec.of(ApiError.class).read(stacks.submitSpec(extra).body())));
    }
  }
}
