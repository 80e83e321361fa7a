package org.personalcontainers.cli.app;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.cli.command.ExitCode;
import org.personalcontainers.cli.stack.ComposeInput;
import org.personalcontainers.cli.stack.EnvFileLoader;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.BasicAuthLogin;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.compose.VariableValue;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.StackName;
import picocli.CommandLine.ParseResult;

/**
 * Applies the command-line options to an {@link AppSpec}. {@code app deploy} applies them to the
 * defaults, and {@code app update} to the deployed app.
 */
final class AppArguments {
  private static final String[] NONE = {};

  /** The options that have no effect on an app without a domain. */
  private static final List<String> WEB_OPTIONS =
      List.of(
          AppOptions.PUBLIC,
          AppOptions.PORT,
          AppOptions.ROUTE,
          AppOptions.HEALTH,
          AppOptions.AUTH,
          AppOptions.AUTH_RM,
          AppOptions.HSTS,
          AppOptions.NO_HSTS);

  private final ParseResult args;

  /** Read once, because an env file can be a pipe. */
  private final VariableValues variables;

  AppArguments(ParseResult args) {
    this.args = args;
    this.variables = readVariables();
    checkNotBoth(AppOptions.INTERNAL, AppOptions.PUBLIC);
    checkNotBoth(AppOptions.HSTS, AppOptions.NO_HSTS);
  }

  private void checkNotBoth(String one, String other) {
    if (isSet(one) && isSet(other)) {
      throw CliException.invalidInput(
          "conflicting options: " + one + " and " + other + " cannot be used together");
    }
  }

  /**
   * Returns the app with the given image, and with the settings that the options name changed.
   *
   * @param logins the logins from {@code --auth}
   */
  AppSpec applyTo(AppSpec app, String image, List<BasicAuthLogin> logins) {
    return parse(
        "invalid app",
        image,
        _ ->
            new AppSpec(
                app.name(),
                image,
                web(app, logins),
                environment(app.environment()),
                number(AppOptions.REPLICAS, app.replicas()),
                merge(
                    app.mounts(), AppOptions.VOLUME_RM, mounts(), mount -> mount.target().value()),
                new AppSpec.Limits(
                    limit(AppOptions.MEMORY, app.limits().memory()),
                    limit(AppOptions.CPUS, app.limits().cpus())),
                autoUpdate(app.autoUpdate())));
  }

  private Optional<AutoUpdate> autoUpdate(Optional<AutoUpdate> current) {
    Optional<UpdatePolicy> policy =
        value(AppOptions.AUTO_UPDATE)
            .or(() -> current.map(settings -> settings.policy().label()))
            .filter(text -> !text.equals("off"))
            .map(text -> parse(AppOptions.AUTO_UPDATE, text, UpdatePolicy::parse));
    Optional<String> interval = value(AppOptions.AUTO_UPDATE_INTERVAL);
    interval.ifPresent(
        text -> parse(AppOptions.AUTO_UPDATE_INTERVAL, text, AutoUpdate::parseInterval));
    if (policy.isEmpty() && interval.isPresent()) {
      throw CliException.invalidInput(
          AppOptions.AUTO_UPDATE_INTERVAL + " requires " + AppOptions.AUTO_UPDATE);
    }
    return policy.map(
        chosen -> new AutoUpdate(chosen, interval.or(() -> current.flatMap(AutoUpdate::interval))));
  }

  /**
   * Deploys the app, or prints its compose file with {@code --show}. Only new secret values are
   * sent; the manager reuses the stored ones.
   *
   * @param resetWarning set if omitted options reset settings of the deployed app
   */
  ExitCode deploy(AppSpec app, Optional<String> resetWarning, CliConsole console) {
    String text = AppComposeFile.render(app);
    if (isSet(AppOptions.SHOW)) {
      console.out().print(text);
      return ExitCode.SUCCESS;
    }
    ComposeInput file =
        ComposeInput.ofApp(AppComposeFile.fileName(app), text.getBytes(StandardCharsets.UTF_8));
    VariableValues secrets = app.environment().secretValues(variables);
    return StackChangeFlow.deploy(app.name(), file, secrets, resetWarning, args, console);
  }

  /** Returns the name from {@code --name}, or the name of the image. */
  StackName name(String image) {
    String text = value(AppOptions.NAME).orElseGet(() -> imageBaseName(image));
    return parse(AppOptions.NAME, text, StackName::new);
  }

  /** Returns {@code blog} for {@code registry.example.org:5000/team/blog:1.2}. */
  private static String imageBaseName(String image) {
    return image.replaceFirst("@.*$", "").replaceFirst("^.*/", "").replaceFirst(":.*$", "");
  }

  /** Returns the app's domains and the host paths of its volumes. */
  List<String> domainsAndPaths() {
    return Stream.concat(
            domains().stream().map(DomainName::value),
            mounts().stream().map(mount -> mount.source()))
        .toList();
  }

  private List<DomainName> domains() {
    return values(AppOptions.DOMAIN)
        .map(text -> parse(AppOptions.DOMAIN, text, DomainName::new))
        .toList();
  }

  private Optional<AppSpec.Web> web(AppSpec app, List<BasicAuthLogin> logins) {

    Optional<AppSpec.Web> web = app.web();
    List<DomainName> domains =
        merge(
            web.map(AppSpec.Web::domains).orElse(List.of()),
            AppOptions.DOMAIN_RM,
            domains(),
            DomainName::value);
    if (domains.isEmpty()) {
      checkNeedsNoDomain(app);
      return Optional.empty();
    }
    return Optional.of(
        new AppSpec.Web(
            domains,
            number(AppOptions.PORT, web.map(AppSpec.Web::port).orElse(AppSpec.Web.DEFAULT_PORT)),
            path(AppOptions.ROUTE, web.flatMap(AppSpec.Web::route)),
            path(AppOptions.HEALTH, web.flatMap(AppSpec.Web::health)),
            merge(
                isSet(AppOptions.OPEN) ? List.of() : app.logins(),
                AppOptions.AUTH_RM,
                logins,
                BasicAuthLogin::user),
            hsts(web.map(AppSpec.Web::hsts).orElse(AppSpec.Web.Hsts.ENABLED)),
            isSet(AppOptions.INTERNAL)
                    || (app.isOnInternalEntryPoint() && !isSet(AppOptions.PUBLIC))
                ? AppSpec.Web.EntryPoint.INTERNAL
                : AppSpec.Web.EntryPoint.PUBLIC));
  }

  private void checkNeedsNoDomain(AppSpec app) {
    if (app.web().isPresent() && !isSet(AppOptions.INTERNAL)) {
      throw CliException.invalidInput(
          "cannot remove the last domain of app "
              + app.name()
              + "\nAdd another one with --domain NAME, or add --internal if only other services connect to the app.");
    }
    Optional<String> option = WEB_OPTIONS.stream().filter(this::isSet).findFirst();
    if (option.isPresent()) {
      throw CliException.invalidInput(
          "%s requires a domain, but app %s has none\nAdd a domain with --domain NAME."
              .formatted(option.get(), app.name()));
    }
  }

  private AppSpec.Web.Hsts hsts(AppSpec.Web.Hsts current) {
    if (isSet(AppOptions.NO_HSTS)) {
      return AppSpec.Web.Hsts.DISABLED;
    }
    return isSet(AppOptions.HSTS) ? AppSpec.Web.Hsts.ENABLED : current;
  }

  /** An empty value removes the path. */
  private Optional<AppSpec.UrlPath> path(String option, Optional<AppSpec.UrlPath> current) {
    return value(option)
        .or(() -> current.map(AppSpec.UrlPath::value))
        .filter(text -> !text.isEmpty())
        .map(text -> parse(option, text, AppSpec.UrlPath::new));
  }

  /** As in Docker, 0 removes the limit. */
  private Optional<String> limit(String option, Optional<String> current) {
    return value(option).or(() -> current).filter(text -> !text.equals("0"));
  }

  /**
   * Removes the items that the option names, then adds the given ones. An added item replaces the
   * item with the same key.
   */
  private <T> List<T> merge(
      List<T> current, String removeOption, List<T> added, Function<T, String> key) {
    Map<String, T> items = new LinkedHashMap<>();
    current.forEach(item -> items.put(key.apply(item), item));
    for (String name : values(removeOption).distinct().toList()) {
      if (items.remove(name) == null) {
        throw notFound(removeOption, name, current.stream().map(key));
      }
    }
    added.forEach(item -> items.put(key.apply(item), item));
    return List.copyOf(items.values());
  }

  private static CliException notFound(String option, String name, Stream<String> existing) {
    String names = existing.collect(Collectors.joining(", "));
    return CliException.invalidInput(
        "%s: the app does not have \"%s\"\n%s"
            .formatted(option, name, names.isEmpty() ? "Omit " + option : "Use one of: " + names));
  }

  private AppSpec.Environment environment(AppSpec.Environment current) {
    AppSpec.Environment environment = current;
    for (String text : values(AppOptions.ENV_RM).toList()) {
      VariableName name = parse(AppOptions.ENV_RM, text, VariableName::new);
      if (!current.names().contains(name)) {
        throw notFound(AppOptions.ENV_RM, text, current.names().stream().map(VariableName::value));
      }
      environment = environment.without(name);
    }
    return environment.with(variables);
  }

  /** Values from an env file are treated as secrets. */
  private VariableValues readVariables() {
    SortedMap<VariableName, VariableValue> all = new TreeMap<>();
    values(AppOptions.ENV_FILE).map(EnvFileLoader::read).forEach(file -> all.putAll(file.byName()));
    all.replaceAll((_, value) -> new VariableValue.Secret(value.reveal()));
    values(AppOptions.ENV).forEach(assignment -> assign(all, assignment));
    return new VariableValues(all);
  }

  private static void assign(SortedMap<VariableName, VariableValue> variables, String assignment) {
    int separator = assignment.indexOf('=');
    if (separator < 1) {
      throw CliException.invalidInput(
          "invalid value for " + AppOptions.ENV + ": \"" + assignment + "\": expected NAME=VALUE");
    }
    VariableName name =
        parse(AppOptions.ENV, assignment.substring(0, separator), VariableName::new);
    variables.put(name, name.toValue(assignment.substring(separator + 1)));
  }

  private List<AppSpec.Mount> mounts() {
    return values(AppOptions.VOLUME)
        .map(text -> parse(AppOptions.VOLUME, text, AppSpec.Mount::parse))
        .toList();
  }

  private int number(String option, int defaultValue) {
    return value(option).map(text -> number(option, text)).orElse(defaultValue);
  }

  private static int number(String option, String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw CliException.invalidInput(
          "invalid value for " + option + ": \"" + text + "\": expected a number");
    }
  }

  private boolean isSet(String option) {
    return CliOptions.isSet(args, option);
  }

  private Optional<String> value(String option) {
    return Optional.ofNullable(args.matchedOptionValue(option, null));
  }

  private Stream<String> values(String option) {
    return Stream.of(args.matchedOptionValue(option, NONE));
  }

  private static <T> T parse(String label, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException invalid) {
      throw CliException.invalidInput(label + ": " + invalid.getMessage());
    }
  }
}
