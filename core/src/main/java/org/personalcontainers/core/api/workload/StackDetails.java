package org.personalcontainers.core.api.workload;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.StoredDefault;

/**
 * One revision of a stack with its compose file.
 *
 * @param text the compose file as the user wrote it
 * @param settings the values of its variables; secret values are masked
 * @param overrides the replicas and images that were changed on the cluster and differ from the
 *     file
 * @param urls the HTTPS URLs that its Traefik labels define
 * @param notes the text of {@code x-notes}; secret values are masked
 * @param loginHosts the host names that are behind the cluster's login
 */
public record StackDetails(
    StackName name,
    StackHistory.Revision revision,
    String text,
    SortedMap<VariableName, String> settings,
    SortedMap<ServiceName, ServiceOverride> overrides,
    List<String> urls,
    Optional<String> notes,
    @StoredDefault("[]") List<String> ports,
    @StoredDefault("[]") List<String> loginHosts) {
  public StackDetails {
    settings = SortedCopies.copy(settings);
    overrides = SortedCopies.copy(overrides);
    urls = List.copyOf(urls);
  }

  /** Omits the file, which may contain secrets. */
  @Override
  public String toString() {
    return "StackDetails[" + name + "]";
  }
}
