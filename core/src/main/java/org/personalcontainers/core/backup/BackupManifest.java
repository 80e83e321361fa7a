package org.personalcontainers.core.backup;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.operation.SavedPart;
import org.personalcontainers.core.value.StackName;

/**
 * The file that describes a backup, encrypted with the recovery key. A backup without a manifest is
 * incomplete.
 *
 * @param revision the number of the stack's revision among the documents
 * @param images the images that ran, with their digests
 */
public record BackupManifest(
    Optional<StackName> stack,
    Optional<Integer> revision,
    SortedMap<ServiceName, String> images,
    List<SavedPart> parts,
    Export export) {
  public static final String FILE = "/manifest.json.enc";

  /**
   * What a manager contributes.
   *
   * @param composeFile empty for the backup of the cluster
   * @param running the stacks that were not stopped
   * @param documents the content of the store's documents, by name
   */
  public record Export(
      String clusterYaml,
      String composeFile,
      SortedSet<StackName> stacks,
      SortedSet<StackName> running,
      SortedMap<String, String> documents) {
    @Override
    public String toString() {
      return "Export" + documents.keySet();
    }
  }
}
