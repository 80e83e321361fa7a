package org.personalcontainers.manager.monitoring.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.compose.VariableValue;
import org.personalcontainers.core.doctor.SecretRedactor;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.manager.workload.registry.RegistryLoginRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;

/** Finds the values in the store that a support bundle must not contain. */
final class StoredSecrets {
  /** Short variables that are not marked as secret are usually numbers, flags or versions. */
  private static final int MIN_PLAIN_LENGTH = 8;

  private StoredSecrets() {}

  static SecretRedactor redactor(
      ClusterState state, SortedMap<DocumentName, StoredDocument> documents) {
    List<String> secrets = new ArrayList<>();
    List<String> plain = new ArrayList<>();
    new SecretRepository(documents)
        .all().values().stream()
            .flatMap(stored -> stored.record().stream())
            .forEach(
                secret ->
                    secrets.add(new String(Base64.getDecoder().decode(secret.value()), UTF_8)));
    RegistryLoginRecord.credentials(documents)
        .forEach(login -> secrets.addAll(List.of(login.password(), login.basicAuth())));
    state.spec().stacks().values().forEach(stack -> plain.addAll(stack.settings().values()));
    state.stacks().keySet().stream()
        .flatMap(stack -> new StackRepository(documents).revisions(stack).stream())
        .flatMap(revision -> revision.variables().stream())
        .flatMap(variables -> variables.values().stream())
        .forEach(
            value -> (value instanceof VariableValue.Secret ? secrets : plain).add(value.reveal()));
    plain.stream().filter(value -> value.length() >= MIN_PLAIN_LENGTH).forEach(secrets::add);
    return new SecretRedactor(secrets);
  }
}
