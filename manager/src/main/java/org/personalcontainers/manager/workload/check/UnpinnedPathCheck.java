package org.personalcontainers.manager.workload.check;

import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.MountOptions;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.SystemPaths;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.spec.ClusterSpec;

/**
 * Warns about a writable host path that the cluster cannot measure, such as one with a space. Its
 * service is not pinned to the node that has the data.
 */
final class UnpinnedPathCheck implements DeploymentCheck {
  @Override
  public List<String> checkFile(DeploymentInput input, SubmittedFile file) {
    if (input.spec().nodes().size() == 1) {
      return List.of();
    }
    return input.rendered().services().values().stream()
        .filter(service -> canMove(input.rendered(), service))
        .flatMap(service ->
            service.resources().mounts().stream()
                .flatMap(mount -> unsupportedPath(input.spec(), mount).stream())
                .map(path ->
                    "service %s is not pinned to the node that has \"%s\", and can start on another one without that data; rename the path without spaces and quotes, or set a constraint such as node.hostname == NODE"
                        .formatted(service.name(), path)))
        .toList();
  }

  private static boolean canMove(ComposeFile rendered, ComposeService service) {
    return !ComposeYaml.needsSeveralNodes(rendered, service)
        && service.metadata().constraints().stream()
            .noneMatch(it -> it.matches("node\\.(hostname|id) *==.*"))
        && NamedVolumes.node(service).isEmpty();
  }

  private static Optional<String> unsupportedPath(ClusterSpec spec, ServiceMount mount) {
    return mount instanceof ServiceMount.HostBind(String source, _, MountOptions options)
            && options.access() != MountOptions.Access.READ_ONLY
            && VolumeMount.hostPath(source).isEmpty()
            && !SystemPaths.contains(source)
            && mount.share().isEmpty()
            && spec.storage().volumes().values().stream()
                .noneMatch(volume -> source.startsWith(volume.mount() + "/"))
        ? Optional.of(source)
        : Optional.empty();
  }
}
