package org.personalcontainers.core.api.workload;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.app.AppComposeFile;
import org.personalcontainers.core.app.AppSpec;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;

/**
 * The source of a stack's latest deployment.
 *
 * @param file the name of the compose file in error messages; empty if the stack is unmanaged
 * @param app whether the stack is an app
 * @param text the compose file as the user wrote it
 * @param settings the values of its variables, which do not depend on where it is deployed from
 * @param overrides the replicas and images that were changed on the cluster and differ from {@code
 *     text}; deploying a file resets them, so a client that edits {@code text} must include them
 * @param domain the cluster's domain, below which a client can propose host names
 */
public record StackSource(
    String file,
    boolean app,
    String text,
    SortedMap<VariableName, VariableValue> settings,
    SortedMap<ServiceName, ServiceOverride> overrides,
    Optional<DomainName> domain) {
  public StackSource {
    settings = SortedCopies.copy(settings);
    overrides = SortedCopies.copy(overrides);
  }

  /** Omits the content, which may contain secrets. */
  @Override
  public String toString() {
    return "StackSource[" + file + "]";
  }

  /** Returns the app with its scale and updated image, or empty if the stack is not an app. */
  public Optional<AppSpec> app(StackName name) {
    return app
        ? AppComposeFile.parse(name, text).map(spec -> spec.with(overrides))
        : Optional.empty();
  }

  /** Throws {@link InvalidValueException} if the stack is not an app. */
  public AppSpec requireApp(StackName name) {
    return app(name)
        .orElseThrow(() ->
            file.isEmpty()
                ? new InvalidValueException(
                    "no such app: " + name, "to list apps, run: pcctl app ls")
                : new InvalidValueException(
                    "stack " + name + " is not an app: it was deployed from " + file,
                    "edit that file, then run: pcctl stack deploy " + file));
  }
}
