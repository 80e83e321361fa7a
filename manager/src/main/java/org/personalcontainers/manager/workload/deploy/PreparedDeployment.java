package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.workload.DeployComposeRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.stack.StackRevision;

/**
 * A deployment that the manager prepares for a client that has no local files, such as the web UI.
 *
 * @param edit empty if the deployment replaces whatever is deployed
 * @param notices warnings in addition to those of the deployment
 * @param resetsApp whether omitted settings of an app are reset
 */
public record PreparedDeployment(
    DeployStackRequest request, Optional<StackEdit> edit, List<String> notices, boolean resetsApp) {
  private static final String NEW_FILE = "compose.yml";

  public PreparedDeployment {
    notices = List.copyOf(notices);
  }

  PreparedDeployment(DeployStackRequest request, Optional<StackEdit> edit, List<String> notices) {
    this(request, edit, notices, false);
  }

  PreparedDeployment withAppReset() {
    return new PreparedDeployment(request, edit, notices, true);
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
    Optional<AppSpec> app = Optional.empty();
    if (edit.base().filter(StackRevision::app).isPresent()) {
      app = AppComposeFile.parse(name, form.text());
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
            file, form.text(), VariableValues.merge(given, stored).byName(), app.isPresent()),
        Optional.of(edit),
        notices);
  }
}
