package org.personalcontainers.core.api.index;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.cluster.ClusterApi;
import org.personalcontainers.core.api.control.ControlApi;
import org.personalcontainers.core.api.monitoring.MonitoringApi;
import org.personalcontainers.core.api.storage.StorageApi;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.api.workload.SourceApi;
import org.personalcontainers.core.api.workload.StackFileApi;
import org.personalcontainers.core.api.workload.WorkloadApi;

/**
 * The catalogue of the manager's API. The manager binds a handler to each constant, pcctl calls
 * through them, and docs/reference/openapi.json is generated from them. Reads that can reveal a
 * secret require an admin, or a deployer who owns the stack.
 */
public final class ApiEndpoints {
  private static final List<ApiEndpoint<?, ?>> ALL =
      constants().stream().<ApiEndpoint<?, ?>>map(ApiEndpoints::read).toList();

  private ApiEndpoints() {}

  /** Returns all endpoints. */
  public static List<ApiEndpoint<?, ?>> all() {
    return ALL;
  }

  /** Returns the endpoint that serves a request. */
  public static Optional<ApiEndpoint<?, ?>> find(String method, String path) {
    return all().stream()
        .filter(endpoint -> endpoint.method().equals(method) && endpoint.match(path).isPresent())
        .findFirst();
  }

  /** Collects the constants by reflection, so that none can be forgotten. */
  public static List<Field> constants() {
    return Stream.<Class<?>>of(
            ClusterApi.class,
            ControlApi.class,
            MonitoringApi.class,
            StorageApi.class,
            WorkloadApi.class,
            StackFileApi.class,
            SecretApi.class,
            SourceApi.class,
            AccessApi.class)
        .flatMap(subject -> Arrays.stream(subject.getFields()))
        .toList();
  }

  private static ApiEndpoint<?, ?> read(Field constant) {
    try {
      return (ApiEndpoint<?, ?>) constant.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + constant, e);
    }
  }
}
