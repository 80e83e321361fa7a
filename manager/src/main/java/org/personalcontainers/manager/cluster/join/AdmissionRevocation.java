package org.personalcontainers.manager.cluster.join;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.DocumentName;
import org.personalcontainers.manager.store.DocumentWrite;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.transport.identity.KeyFingerprint;

/** Builds the writes that free a removed node's name and revoke its key. */
public final class AdmissionRevocation {
  private AdmissionRevocation() {}

  /** Returns no writes if the node was never admitted. */
  public static List<DocumentWrite> writes(
      SortedMap<DocumentName, StoredDocument> all, NodeName node) {
    return Optional.ofNullable(all.get(AdmissionRecord.name(node)))
        .map(document -> revoke(all, node, document))
        .orElse(List.of());
  }

  /** Cloned disks share one key, which stays valid while another member uses it. */
  private static List<DocumentWrite> revoke(
      SortedMap<DocumentName, StoredDocument> all, NodeName node, StoredDocument document) {
    List<DocumentWrite> writes = new ArrayList<>();
    writes.add(document.deletion());
    KeyFingerprint key = AdmissionRecord.read(document).key().fingerprint();
    if (!AdmissionRecord.isKeyUsedByOtherNode(all, node, key)) {
      writes.add(RevocationList.with(all, key.value()));
    }
    return writes;
  }

  /** Returns whether the node is admitted, regardless of the spec. */
  public static boolean isAdmitted(SortedMap<DocumentName, StoredDocument> all, NodeName node) {
    return all.containsKey(AdmissionRecord.name(node));
  }
}
