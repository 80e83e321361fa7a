package org.personalcontainers.manager.workload.deploy;

import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.spec.ClusterSpec;
import org.personalcontainers.manager.workload.stack.StackRevision;

/** Lists the volumes and directories that remain after a stack is removed. */
record RetainedDataWarnings(ClusterSpec spec) {
  /** Returns one warning, or none if the stack has no data. */
  public List<String> of(StackRevision revision) {
    return ComposeYaml.parse(revision.stack()).map(this::warnings).orElse(List.of());
  }

  private List<String> warnings(ComposeFile file) {
    List<String> retained =
        Stream.concat(
                file.volumes().stream().map(volume -> "volume " + volume),
                directories(file).stream())
            .toList();
    return retained.isEmpty()
        ? List.of()
        : List.of("this data is not deleted: " + String.join(", ", retained));
  }

  /**
   * Returns bind mounts inside cluster volumes. Other paths belong to the node, not to the stack.
   */
  private TreeSet<String> directories(ComposeFile file) {
    TreeSet<String> paths = new TreeSet<>();
    file.services().values().stream()
        .flatMap(service -> service.resources().mounts().stream())
        .forEach(mount -> {
          if (mount instanceof ServiceMount.HostBind(String source, var _, _) && isShared(source)) {
            paths.add(source);
          }
        });
    return paths;
  }

  private boolean isShared(String path) {
    return spec.storage().sharedVolumes().stream()
        .anyMatch(volume -> path.startsWith(volume.mount().value() + "/"));
  }
}
