package org.personalcontainers.manager.workload.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.status.StackStatus;

/** A service that runs the deployed definition, but was then scaled with Docker. */
public record ManualScale(ServiceName service, int deployed, int actual) {
  /**
   * Finds these services.
   *
   * @param file the services of the desired revision
   */
  public static List<ManualScale> find(
      DesiredStack.Running desired, RenderedServices file, StackStatus observed) {
    List<ManualScale> found = new ArrayList<>();
    observed
        .services()
        .forEach((service, status) -> {
          Optional<Integer> deployed = file.replicas(service);
          if (status.content().equals(Optional.ofNullable(desired.services().get(service)))
              && deployed.isPresent()
              && status.replicas().isPresent()
              && !deployed.equals(status.replicas())) {
            found.add(new ManualScale(service, deployed.get(), status.replicas().get()));
          }
        });
    return found;
  }

  public String describe() {
    return "%s was scaled from %d to %d with docker".formatted(service, deployed, actual);
  }
}
