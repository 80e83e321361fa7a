package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.workload.SecretApi;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.workload.registry.RegistryLogins;

/** Endpoints for the logins to image registries. */
record RegistryEndpoints(ApiContext context) {
  List<ApiRoute> all() {
    RegistryLogins logins = new RegistryLogins(context);
    return List.of(
        ApiRoute.of(SecretApi.LIST_REGISTRIES, _ -> logins.list()),
        ApiRoute.of(
            SecretApi.REGISTRY_LOGIN,
            (request, login) -> logins.login(registry(request), login, request)),
        ApiRoute.of(
            SecretApi.REGISTRY_LOGOUT,
            request -> {
              logins.logout(registry(request), request);
              return NoBody.INSTANCE;
            }));
  }

  private static RegistryHost registry(ApiRequest request) {
    return RegistryHost.parse(request.path(ApiParameters.REGISTRY).value());
  }
}
