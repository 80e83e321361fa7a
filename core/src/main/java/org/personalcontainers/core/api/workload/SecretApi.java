package org.personalcontainers.core.api.workload;

import static org.personalcontainers.core.api.ApiEndpoint.declare;
import static org.personalcontainers.core.api.ApiParameters.CREATE_ONLY;
import static org.personalcontainers.core.api.ApiParameters.DRY_RUN;
import static org.personalcontainers.core.api.ApiParameters.REGISTRY;
import static org.personalcontainers.core.api.ApiParameters.SECRET;
import static org.personalcontainers.core.api.UserRole.ADMIN;
import static org.personalcontainers.core.api.UserRole.DEPLOYER;
import static org.personalcontainers.core.api.UserRole.VIEWER;

import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.NoBody;

/** The endpoints for secrets and registry logins. */
public final class SecretApi {
  public static final ApiEndpoint<NoBody, SecretList> LIST_SECRETS =
      declare(
              "GET",
              "/v1/secrets",
              "List secrets, without their values, and the stacks that use them")
          .role(VIEWER)
          .returns(SecretList.class);

  public static final ApiEndpoint<SetSecretRequest, SetSecretResult> SET_SECRET =
      declare(
              "POST",
              "/v1/secrets/{secret}",
              "Create or update a secret and redeploy the stacks that use it")
          .role(DEPLOYER)
          .parameters(SECRET, CREATE_ONLY, DRY_RUN)
          .body(SetSecretRequest.class)
          .returns(SetSecretResult.class);

  public static final ApiEndpoint<SetSecretRequest, SetSecretResult> ROTATE_SECRET =
      declare(
              "POST",
              "/v1/secrets/{secret}/rotation",
              "Update an existing secret and redeploy the stacks that use it")
          .role(DEPLOYER)
          .parameters(SECRET, DRY_RUN)
          .body(SetSecretRequest.class)
          .returns(SetSecretResult.class);

  public static final ApiEndpoint<NoBody, NoBody> REMOVE_SECRET =
      declare("DELETE", "/v1/secrets/{secret}", "Remove a secret that no stack uses")
          .role(DEPLOYER)
          .parameters(SECRET, DRY_RUN)
          .returns(NoBody.class);

  public static final ApiEndpoint<NoBody, RegistryList> LIST_REGISTRIES =
      declare("GET", "/v1/registries", "List registry logins, without their passwords")
          .role(DEPLOYER)
          .returns(RegistryList.class);

  public static final ApiEndpoint<RegistryList.LoginRequest, RegistryList.Registry> REGISTRY_LOGIN =
      declare(
              "PUT",
              "/v1/registries/{registry}",
              "Verify and store the credentials for a registry; 422 if the verification fails")
          .role(ADMIN)
          .parameters(REGISTRY, DRY_RUN)
          .body(RegistryList.LoginRequest.class)
          .idempotent()
          .returns(RegistryList.Registry.class);

  public static final ApiEndpoint<NoBody, NoBody> REGISTRY_LOGOUT =
      declare("DELETE", "/v1/registries/{registry}", "Remove the credentials for a registry")
          .role(ADMIN)
          .parameters(REGISTRY, DRY_RUN)
          .returns(NoBody.class);

  private SecretApi() {}
}
