package org.personalcontainers.core.compose.yaml;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ConfigOrSecret;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.database.BackupLabels;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;

/**
 * Adds to the server of a recognized database what it needs on replicated storage: a health check
 * that passes when it accepts connections, and for PostgreSQL a faster start. See ADR 77.
 */
public final class DatabaseDefaults {
  /** Where a PostgreSQL container finds {@link #postgresqlWrapper} before the real programs. */
  public static final List<String> WRAPPER_PATHS =
      List.of("/usr/local/sbin/postgres", "/usr/local/sbin/initdb");

  static final ResourceName WRAPPER = new ResourceName("pcctl-postgresql-wrapper");

  /** Docker ignores failed checks during the start period, which ends with the first success. */
  private static final String START_PERIOD = "8760h";

  /** The words of the added health check, which precede those of the user's own. */
  static final int CHECK_WORDS = 7;

  private DatabaseDefaults() {}

  public static String postgresqlWrapper() {
    return resource("postgresql-wrapper.sh");
  }

  private static String resource(String name) {
    try (InputStream in = DatabaseDefaults.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether {@link #apply} has given the service the check for connections. */
  static boolean isDatabase(ComposeFile file, ServiceName service) {
    return ComposeLabels.of(
            ComposeNode.root(file).descendant("services", service.value(), "deploy", "labels"))
        .containsKey(DatabaseEngine.LABEL);
  }

  /** Returns whether an item of a service's configs is the wrapper. */
  static boolean isWrapper(ComposeNode grant) {
    return grant.textAt("source").equals(Optional.of(WRAPPER.value()));
  }

  static ComposeFile apply(ComposeFile file) {
    Mapping document = file.document();
    SortedMap<ResourceName, ConfigOrSecret> configs = new TreeMap<>(file.configs());
    for (ComposeService service : file.services().values()) {
      String name = service.name().value();
      ComposeNode node = ComposeNode.root(file).descendant("services", name).orElseThrow();
      Optional<DatabaseEngine> engine = server(file, service);
      if (engine.isEmpty() || isDatabase(file, service.name())) {
        continue;
      }
      if (!isHealthcheckDisabled(node)) {
        document =
            YamlTreeEdits.updateService(
                document, name, tree -> withReadinessCheck(tree, node, engine.get()));
      }
      if (engine.get() == DatabaseEngine.POSTGRESQL && canMountWrapper(node)) {
        var source = new ConfigOrSecret.Inline(new VariableValue.Plain(postgresqlWrapper()));
        configs.put(WRAPPER, new ConfigOrSecret(WRAPPER, Optional.empty(), source));
        document =
            YamlTreeEdits.update(
                YamlTreeEdits.updateService(document, name, DatabaseDefaults::withWrapper),
                "configs",
                all -> YamlTreeEdits.update(all, WRAPPER.value(), definition -> definition));
      }
    }
    return new ComposeFile(
        document,
        file.services(),
        file.networks(),
        file.volumes(),
        configs,
        file.secrets(),
        file.values());
  }

  /** Returns the database whose server the service runs. */
  static Optional<DatabaseEngine> server(ComposeFile file, ComposeService service) {
    ComposeNode node =
        ComposeNode.root(file).descendant("services", service.name().value()).orElseThrow();
    return BackupLabels.of(service)
        .database()
        .filter(engine ->
            runsServer(node, engine) && !new RenderedServices(file).runsOnce(service.name()));
  }

  /** The same images also run clients, such as a migration or a dump, which never listen. */
  private static boolean runsServer(ComposeNode service, DatabaseEngine engine) {
    return service.child("entrypoint").isEmpty()
        && service.itemsAt("command").stream()
            .limit(1)
            .map(item -> item.text().orElse("").strip().split("\\s+", 2)[0])
            .allMatch(engine::startsServer);
  }

  private static boolean isHealthcheckDisabled(ComposeNode service) {
    return service.textAt("healthcheck", "disable").equals(Optional.of("true"))
        || service.itemsAt("healthcheck", "test").stream()
            .limit(1)
            .anyMatch(it -> it.hasText("NONE"));
  }

  /** The user's own check runs after the added one, so a temporary server cannot pass it. */
  private static Mapping withReadinessCheck(
      Mapping service, ComposeNode node, DatabaseEngine engine) {
    List<String> own = ownCheck(node);
    String limit = String.valueOf(ownCheckLimitSeconds(node));
    List<YamlNode> test =
        Stream.concat(
                Stream.of(
                    "CMD",
                    "sh",
                    "-c",
                    resource("database-healthcheck.sh"),
                    "sh",
                    engine.keyword(),
                    limit),
                own.stream())
            .<YamlNode>map(word -> YamlTreeEdits.text(service.position(), word))
            .toList();
    Mapping checked =
        YamlTreeEdits.update(
            service,
            "healthcheck",
            check -> {
              Mapping result =
                  YamlTreeEdits.with(
                      YamlTreeEdits.without(check, "start_period"),
                      "test",
                      new YamlNode.Sequence(check.position(), test, YamlNode.Extent.COMPLETE));
              result = YamlTreeEdits.withDefault(result, "start_period", START_PERIOD);
              result = YamlTreeEdits.withDefault(result, "start_interval", "1s");
              return own.isEmpty() ? YamlTreeEdits.withDefault(result, "interval", "1h") : result;
            });
    return YamlTreeEdits.update(
        checked,
        "deploy",
        deploy ->
            YamlTreeEdits.withSetting(deploy, "labels", DatabaseEngine.LABEL, engine.keyword()));
  }

  /** Returns for how long Docker would let the user's health check fail, with its defaults. */
  private static long ownCheckLimitSeconds(ComposeNode service) {
    double startPeriod =
        RenderedServices.seconds(service.textAt("healthcheck", "start_period").orElse("0s"));
    double interval =
        RenderedServices.seconds(service.textAt("healthcheck", "interval").orElse("30s"));
    double retries =
        Double.parseDouble(
            service
                .textAt("healthcheck", "retries")
                .filter(count -> count.matches("[1-9][0-9]*"))
                .orElse("3"));
    return (long) Math.min(startPeriod + retries * Math.max(1, interval), Integer.MAX_VALUE);
  }

  /** Returns the user's health check as a program and its arguments. */
  private static List<String> ownCheck(ComposeNode service) {
    Optional<String> text = service.textAt("healthcheck", "test");
    if (text.isPresent()) {
      return List.of("sh", "-c", text.get());
    }
    List<String> words =
        service.itemsAt("healthcheck", "test").stream().flatMap(it -> it.text().stream()).toList();
    Stream<String> shell = words.indexOf("CMD-SHELL") == 0 ? Stream.of("sh", "-c") : Stream.of();
    return Stream.concat(shell, words.stream().skip(1)).toList();
  }

  /** A mount of the user's at the same place wins. */
  private static boolean canMountWrapper(ComposeNode service) {
    return Stream.of("volumes", "configs", "secrets")
        .flatMap(key -> service.itemsAt(key).stream())
        .flatMap(mount -> mount.textAt("target").or(mount::text).stream())
        .noneMatch(text -> text.contains("/usr/local/sbin"));
  }

  private static Mapping withWrapper(Mapping service) {
    List<YamlNode> grants = new ArrayList<>();
    new ComposeNode(KeyPath.ROOT, service).itemsAt("configs").forEach(it -> grants.add(it.tree()));
    for (String path : WRAPPER_PATHS) {
      Mapping grant = YamlTreeEdits.empty(service.position());
      grant = YamlTreeEdits.withDefault(grant, "source", WRAPPER.value());
      grant = YamlTreeEdits.withDefault(grant, "target", path);
      var mode = new YamlNode.Scalar(service.position(), "0555", YamlNode.Style.PLAIN);
      grants.add(YamlTreeEdits.with(grant, "mode", mode));
    }
    return YamlTreeEdits.with(
        service,
        "configs",
        new YamlNode.Sequence(service.position(), grants, YamlNode.Extent.COMPLETE));
  }
}
