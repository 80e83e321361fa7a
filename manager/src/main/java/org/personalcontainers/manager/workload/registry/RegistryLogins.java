package org.personalcontainers.manager.workload.registry;

import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.api.workload.RegistryList;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;

/** Lists, stores and removes registry logins. {@link RegistryController} applies them. */
public record RegistryLogins(ApiContext context) {
  private static final int MAX_REGISTRIES = 32;

  /** Service account keys of cloud registries have a few kilobytes. */
  private static final int MAX_PASSWORD_LENGTH = 8192;

  private static final Pattern USERNAME = Pattern.compile("[^:\\p{Cc}]{1,256}");

  public RegistryList list() {
    context.state();
    return new RegistryList(
        RegistryLoginRecord.all(context.cluster().documents()).stream()
            .map(RegistryLoginRecord::summary)
            .sorted(Comparator.comparing(RegistryList.Registry::host))
            .toList());
  }

  public RegistryList.Registry login(
      RegistryHost registry, RegistryList.LoginRequest login, RequestContext request) {
    validate(login);
    checkNotFromStack(registry);
    RegistryCredential credential =
        new RegistryCredential(
            registry, login.username(), login.password(), UUID.randomUUID().toString());
    verify(credential);
    Optional<StoredDocument> stored = find(registry);
    Optional<RegistryLoginRecord> same =
        stored
            .flatMap(RegistryLoginRecord::read)
            .filter(old -> old.credential().basicAuth().equals(credential.basicAuth()));
    if (same.isPresent()) {
      return same.get().summary();
    }
    if (stored.isEmpty() && list().registries().size() >= MAX_REGISTRIES) {
      throw ApiException.conflict(
          "too many registries (the limit is " + MAX_REGISTRIES + ")",
          "to remove one, run: pcctl registry logout REGISTRY");
    }
    RegistryLoginRecord record =
        new RegistryLoginRecord(
            credential, context.clock().instant(), request.actor(), Optional.empty());
    if (!request.isDryRun()) {
      context.write(
          record.write(stored.map(StoredDocument::revision).orElse(DocumentWrite.ABSENT)));
      context.recordEvent(
          request,
          EventType.REGISTRY_LOGIN,
          EventSubject.Kind.REGISTRY.named(registry),
          "logged in to registry " + registry);
    }
    return record.summary();
  }

  private static void validate(RegistryList.LoginRequest login) {
    if (!USERNAME.matcher(login.username()).matches()) {
      throw ApiException.badRequest(
          "invalid user name", "use 1 to 256 characters without colons or control characters");
    }
    if (login.password().isEmpty() || login.password().length() > MAX_PASSWORD_LENGTH) {
      throw ApiException.badRequest(
          "the password must have 1 to " + MAX_PASSWORD_LENGTH + " characters",
          "provide the password or an access token");
    }
  }

  private void verify(RegistryCredential credential) {
    if (context.queryRegistry(context.lastPass().input(), new RegistryRequest.Login(credential))
        instanceof RegistryResponse.Failed failed) {
      RegistryHost registry = credential.registry();
      throw switch (failed.cause()) {
        case LOGIN_REQUIRED, LOGIN_REJECTED ->
            ApiException.unprocessable(
                registry + " rejected the user name or password",
                "check both; many registries require an access token as the password");
        case NOT_FOUND ->
            ApiException.unprocessable(
                registry + " is not an image registry", "check the host name and port");
        case RATE_LIMITED, TLS, NETWORK, TIMED_OUT, OTHER ->
            ApiException.unprocessable(failed.problem(registry), failed.remedy(registry));
      };
    }
  }

  public void logout(RegistryHost registry, RequestContext request) {
    context.state();
    checkNotFromStack(registry);
    StoredDocument stored =
        find(registry)
            .orElseThrow(() ->
                ApiException.notFound(
                    "not logged in to " + registry, "to list registries, run: pcctl registry ls"));
    if (!request.isDryRun()) {
      context.write(new DocumentWrite.Delete(stored.name(), stored.revision()));
      context.recordEvent(
          request,
          EventType.REGISTRY_LOGOUT,
          EventSubject.Kind.REGISTRY.named(registry),
          "logged out of registry " + registry);
    }
  }

  private void checkNotFromStack(RegistryHost registry) {
    Optional<StackName> stack =
        find(registry).flatMap(RegistryLoginRecord::read).flatMap(RegistryLoginRecord::stack);
    if (stack.isPresent()) {
      throw ApiException.conflict(
          "the login to " + registry + " belongs to stack \"" + stack.get() + "\"",
          "to change it, deploy the stack with other settings; to log out, stop or remove the stack");
    }
  }

  private Optional<StoredDocument> find(RegistryHost registry) {
    return Optional.ofNullable(
        context.cluster().documents().get(RegistryLoginRecord.name(registry)));
  }
}
