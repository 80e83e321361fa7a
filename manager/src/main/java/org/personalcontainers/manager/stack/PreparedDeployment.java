package org.personalcontainers.manager.stack;

import static org.personalcontainers.manager.stack.FormValues.field;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.CreateAppRequest;
import org.personalcontainers.core.api.DeployComposeRequest;
import org.personalcontainers.core.api.DeployStackRequest;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.compose.VariableValue;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.DomainName;
import org.personalcontainers.core.spec.StackName;
import org.personalcontainers.manager.cluster.ApiContext;
import org.personalcontainers.manager.cluster.ApiException;

/**
 * A deployment that the manager prepares for a client that has no local files, such as the web UI.
 *
 * @param edit empty if the deployment replaces whatever is deployed
 * @param notices warnings in addition to those of the deployment
 */
public record PreparedDeployment(
    DeployStackRequest request, Optional<StackEdit> edit, List<String> notices) {
  private static final String NEW_FILE = "compose.yml";

  public PreparedDeployment {
    notices = List.copyOf(notices);
  }

  /** Generates the same compose file as {@code pcctl app deploy}. */
  public static PreparedDeployment ofApp(
      ApiContext context, StackName name, CreateAppRequest form) {
    StackEdit edit = StackEdit.begin(context, name, Optional.empty());
    SortedMap<VariableName, VariableValue> byName = new TreeMap<>();
    form.env()
        .forEach(
            (key, text) -> {
              VariableName variable = field("env", () -> new VariableName(key));
              byName.put(variable, variable.toValue(text));
            });
    VariableValues variables = new VariableValues(byName);
    AppSpec app = app(context, name, form, variables);
    return new PreparedDeployment(
        new DeployStackRequest(
            AppComposeFile.fileName(app),
            AppComposeFile.render(app),
            app.environment().secretValues(variables).byName(),
            new TreeMap<>()),
        Optional.of(edit),
        List.of());
  }

  private static AppSpec app(
      ApiContext context, StackName name, CreateAppRequest form, VariableValues variables) {
    if (form.image().isBlank() || form.image().chars().anyMatch(Character::isWhitespace)) {
      throw ApiException.unprocessable(
          "image: invalid image name", "use a name such as nginx:1.29");
    }
    Optional<AppSpec.Web> web = web(context, form);
    List<AppSpec.Mount> mounts =
        field("volumes", () -> form.volumes().stream().map(AppSpec.Mount::parse).toList());
    if (mounts.stream().map(AppSpec.Mount::target).distinct().count() < mounts.size()) {
      throw ApiException.unprocessable(
          "volumes: duplicate target", "mount one volume at each path");
    }
    AppSpec.Limits limits =
        field("memory", () -> new AppSpec.Limits(form.memory(), Optional.empty()));
    return field(
        "replicas",
        () ->
            new AppSpec(
                name,
                form.image(),
                web,
                AppSpec.Environment.NONE.with(variables),
                form.replicas().orElse(1),
                mounts,
                limits,
                Optional.empty()));
  }

  private static Optional<AppSpec.Web> web(ApiContext context, CreateAppRequest form) {
    if (form.domain().isEmpty()) {
      if (form.port().isPresent()) {
        throw ApiException.unprocessable(
            "port: a port requires a domain", "add a domain, or omit the port");
      }
      return Optional.empty();
    }
    if (form.internal() && context.state().spec().ingress().internal().isEmpty()) {
      throw ApiException.unprocessable(
          "internal: the cluster has no internal entry point",
          "set ingress.internal in cluster.yml");
    }
    DomainName domain = field("domain", () -> new DomainName(form.domain().orElseThrow()));
    return Optional.of(
        field(
            "port",
            () ->
                new AppSpec.Web(
                    List.of(domain),
                    form.port().orElse(AppSpec.Web.DEFAULT_PORT),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    AppSpec.Web.Hsts.ENABLED,
                    form.internal()
                        ? AppSpec.Web.EntryPoint.INTERNAL
                        : AppSpec.Web.EntryPoint.PUBLIC)));
  }

  /**
   * Keeps the file name and the values of the base revision, except those that cluster.yml sets.
   */
  public static PreparedDeployment ofCompose(
      ApiContext context, StackName name, DeployComposeRequest form) {
    StackEdit edit = StackEdit.begin(context, name, form.baseRevision());
    SortedMap<VariableName, VariableValue> kept =
        new TreeMap<>(edit.base().map(StackRevision::values).orElse(VariableValues.NONE).byName());
    kept.keySet()
        .removeAll(SpecStackSettings.of(context.state().spec(), name).values().byName().keySet());
    VariableValues stored = new VariableValues(kept);
    VariableValues given =
        FormValues.parse(form.values(), ComposeYaml.settings(form.text(), stored), stored);
    String file = edit.base().map(StackRevision::file).orElse(NEW_FILE);
    List<String> notices = new ArrayList<>();
    if (file.startsWith(AppComposeFile.FILE_PREFIX)) {
      Optional<AppSpec> app = AppComposeFile.parse(name, form.text());
      file = app.map(AppComposeFile::fileName).orElse(NEW_FILE);
      if (app.isEmpty()) {
        notices.add("the stack is no longer an app, so pcctl app update cannot change it");
      } else if (!AppComposeFile.render(app.get())
          .lines()
          .toList()
          .containsAll(form.text().lines().toList())) {
        notices.add(
            "pcctl app update generates this file again, and drops the changes for which it has no option");
      }
    }
    return new PreparedDeployment(
        new DeployStackRequest(
            file, form.text(), VariableValues.merge(given, stored).byName(), new TreeMap<>()),
        Optional.of(edit),
        notices);
  }
}
