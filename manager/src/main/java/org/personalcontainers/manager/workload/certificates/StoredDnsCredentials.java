package org.personalcontainers.manager.workload.certificates;

import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.store.secret.SecretRepository;

/** Reads DNS credentials from the stored secrets. */
record StoredDnsCredentials(SortedMap<DocumentName, StoredDocument> documents) {
  /** Returns the secret's value as text, or empty if it does not exist. */
  Optional<String> find(SecretName name) {
    return new SecretRepository(documents).text(name);
  }
}
