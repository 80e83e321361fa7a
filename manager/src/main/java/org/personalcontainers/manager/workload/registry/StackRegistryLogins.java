package org.personalcontainers.manager.workload.registry;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.personalcontainers.core.api.EventType;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.health.EventSubject;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.image.RegistryLoginRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Keeps the stored logins equal to the {@code x-registry-login} keys of the running stacks. */
final class StackRegistryLogins {
  private final ApiContext context;

  /** The desired stacks that the stored logins were last compared with. */
  private Optional<SortedMap<StackName, DesiredStack>> synchronizedStacks = Optional.empty();

  StackRegistryLogins(ApiContext context) {
    this.context = context;
  }

  void runPass() {
    SortedMap<StackName, DesiredStack> stacks = context.state().stacks();
    if (synchronizedStacks.equals(Optional.of(stacks))) {
      return;
    }
    Map<RegistryHost, RegistryLoginRecord> declared = declared(stacks);
    for (RegistryLoginRecord stored : RegistryLoginRecord.all(context.cluster().documents())) {
      RegistryHost host = stored.credential().registry();
      RegistryLoginRecord wanted = declared.get(host);
      if (wanted == null && stored.stack().isPresent()) {
        context.write(new DocumentWrite.Delete(RegistryLoginRecord.name(host), revision(host)));
        recordEvent(EventType.REGISTRY_LOGOUT, stored, "logged out of registry ");
      } else if (wanted != null
          && wanted.stack().equals(stored.stack())
          && wanted.credential().basicAuth().equals(stored.credential().basicAuth())) {
        declared.remove(host);
      }
    }
    declared.forEach((host, login) -> {
      context.write(login.write(revision(host)));
      recordEvent(EventType.REGISTRY_LOGIN, login, "logged in to registry ");
    });
    synchronizedStacks = Optional.of(stacks);
  }

  private Map<RegistryHost, RegistryLoginRecord> declared(
      SortedMap<StackName, DesiredStack> stacks) {
    Map<RegistryHost, RegistryLoginRecord> logins = new TreeMap<>();
    stacks.forEach((name, desired) -> {
      if (desired instanceof DesiredStack.Running run) {
        StackRepository.of(context)
            .current(name, run.content())
            .flatMap(revision -> revision.registryLogin(name))
            .ifPresent(login -> logins.putIfAbsent(login.registry(), toRecord(name, login)));
      }
    });
    return logins;
  }

  private RegistryLoginRecord toRecord(StackName stack, RegistryCredential login) {
    return new RegistryLoginRecord(
        new RegistryCredential(
            login.registry(), login.username(), login.password(), UUID.randomUUID().toString()),
        context.clock().instant(),
        "stack " + stack,
        Optional.of(stack));
  }

  private long revision(RegistryHost host) {
    StoredDocument stored = context.cluster().documents().get(RegistryLoginRecord.name(host));
    return stored == null ? DocumentWrite.ABSENT : stored.revision();
  }

  private void recordEvent(EventType type, RegistryLoginRecord login, String prefix) {
    RegistryHost host = login.credential().registry();
    context
        .eventLog()
        .record(type, EventSubject.Kind.REGISTRY.named(host), prefix + host + " for " + login.by());
  }
}
