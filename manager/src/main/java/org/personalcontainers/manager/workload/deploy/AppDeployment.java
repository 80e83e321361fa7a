package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.StackSource;
import org.personalcontainers.core.app.AppChange;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.ingress.AccessChange;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Prepares the deployment that creates, replaces or updates an app. */
public record AppDeployment(ApiContext context, StackName name, AppChange change) {
  public PreparedDeployment create() {
    StackEdit edit = StackEdit.begin(context, name, Optional.empty());
    return prepare(valid(() -> change.create(name)), edit, List.of());
  }

  public PreparedDeployment update() {
    StackEdit edit = beginEdit();
    return prepare(valid(() -> change.applyTo(source().requireApp(name))), edit, List.of());
  }

  /**
   * Creates the app, or replaces all its settings.
   *
   * @param overwrite false if the name was derived from the image, and can collide by accident
   */
  public PreparedDeployment replace(boolean overwrite) {
    StackEdit edit = beginEdit();
    StackSource source = source();
    Optional<AppSpec> current = source.app(name);
    AppSpec app = valid(() -> change.create(name));
    if (app.web().isEmpty() && change.internal().isEmpty() && app.published().isEmpty()) {
      throw ApiException.unprocessable(
          "either --domain or --internal is required",
          "use --domain NAME, -p for a port on the LAN, or --internal if only other services connect to the app"
              + (current.isPresent() ? updateHint() : ""));
    }
    if (!overwrite && !source.file().isEmpty() && current.isEmpty()) {
      throw ApiException.unprocessable(
          "stack " + name + " already exists and is not an app",
          "use --name NAME to choose another name, or --name " + name + " to replace that stack");
    }
    if (current.isEmpty()) {
      return prepare(app, edit, List.of());
    }
    checkStaysInternal(current.get());
    if (!overwrite) {
      checkNothingLost(current.get(), app);
    }
    checkLoginsKept(current.get(), app);
    // An update keeps omitted settings, so any difference to it is caused by an omitted setting.
    if (valid(() -> change.applyTo(current.get())).equals(app)) {
      return prepare(app, edit, List.of());
    }
    String warning =
        "app " + name + " already exists, and this deployment resets the options that you omitted";
    return prepare(app, edit, List.of(warning + updateHint())).withAppReset();
  }

  /** An omission never makes an app public. */
  private void checkStaysInternal(AppSpec current) {
    if (current.isOnInternalEntryPoint() && change.internal().isEmpty()) {
      throw ApiException.unprocessable(
          "app " + name + " is currently internal, but --internal is missing",
          "use --internal to keep it private, or --public to make it public" + updateHint());
    }
  }

  /** An omission never removes authentication. */
  private void checkLoginsKept(AppSpec current, AppSpec app) {
    if (!current.logins().isEmpty()
        && app.web().isPresent()
        && app.logins().isEmpty()
        && !change.open().orElse(false)
        && !change.access().flatMap(AccessChange::login).orElse(false)) {
      throw ApiException.unprocessable(
          "app " + name + " currently requires a password, but --auth is missing",
          "use --auth %s to keep authentication, or --open to remove it%s"
              .formatted(current.logins().getFirst().user(), updateHint()));
    }
  }

  private void checkNothingLost(AppSpec current, AppSpec app) {
    List<String> lost = new ArrayList<>(mountsAndDomains(current));
    lost.removeAll(mountsAndDomains(app));
    if (!lost.isEmpty()) {
      throw ApiException.unprocessable(
          "app %s already exists, and this deployment would remove these domains or mounts from it: %s"
              .formatted(name, String.join(", ", lost)),
          "use --name NAME to deploy a second app, or --name %s to change the existing one%s"
              .formatted(name, updateHint()));
    }
  }

  private static List<String> mountsAndDomains(AppSpec app) {
    return Stream.concat(
            app.mounts().stream().map(AppSpec.Mount::source),
            app.web().stream().flatMap(web -> web.domains().stream()).map(DomainName::value))
        .toList();
  }

  private String updateHint() {
    return "; to change some options and keep the others, run: pcctl app update "
        + name
        + " OPTIONS";
  }

  /** Runs before the app is read, so that a concurrent change is detected. */
  private StackEdit beginEdit() {
    StackRepository repository = StackRepository.of(context);
    return new StackEdit(repository, name, Optional.empty(), repository.nextNumber(name));
  }

  private StackSource source() {
    return new StackHistoryView(context, name).source();
  }

  /** The request has only the new secret values. The deployment reuses the stored ones. */
  private PreparedDeployment prepare(AppSpec app, StackEdit edit, List<String> notices) {
    if (app.isOnInternalEntryPoint() && context.state().spec().ingress().internal().isEmpty()) {
      throw ApiException.unprocessable(
          "internal: the cluster has no internal entry point",
          "set ingress.internal in cluster.yml");
    }
    DeployStackRequest request =
        new DeployStackRequest(
            AppComposeFile.fileName(app),
            AppComposeFile.render(app),
            VariableValues.merge(
                    change.access().map(AccessChange::toValues).orElse(VariableValues.NONE),
                    app.environment().secretValues(change.variables()))
                .byName(),
            true);
    return new PreparedDeployment(request, Optional.of(edit), notices);
  }

  private static AppSpec valid(Supplier<AppSpec> builder) {
    try {
      return builder.get();
    } catch (InvalidValueException invalid) {
      throw ApiException.unprocessable(invalid.problem(), invalid.remedy());
    }
  }
}
