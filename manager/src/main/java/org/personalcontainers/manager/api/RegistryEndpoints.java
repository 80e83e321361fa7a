package org.personalcontainers.manager.api;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.DeployStackResult;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.RegistryList;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.manager.workload.registry.ImageUpdater;
import org.personalcontainers.manager.workload.registry.RegistryLogins;

/** Endpoints that use image registries. No endpoint returns a password. */
record RegistryEndpoints(RegistryLogins logins) {
  List<ApiRoute> all() {
    return List.of(
        ApiRoute.of(ApiEndpoints.LIST_REGISTRIES, _ -> logins.list()),
        ApiRoute.of(ApiEndpoints.REGISTRY_LOGIN, this::login),
        ApiRoute.of(ApiEndpoints.REGISTRY_LOGOUT, this::logout),
        ApiRoute.of(ApiEndpoints.UPDATE_STACK_IMAGES, this::update));
  }

  private RegistryList.Registry login(ApiRequest request, RegistryList.LoginRequest login) {
    return logins.login(registry(request), login, request);
  }

  private NoBody logout(ApiRequest request) {
    logins.logout(registry(request), request);
    return NoBody.INSTANCE;
  }

  private DeployStackResult update(ApiRequest request) throws InterruptedException {
    return new ImageUpdater(logins.context(), request.path(ApiParameters.STACK)).updateNow(request);
  }

  private static RegistryHost registry(ApiRequest request) {
    return RegistryHost.parse(request.path(ApiParameters.REGISTRY).value());
  }
}
