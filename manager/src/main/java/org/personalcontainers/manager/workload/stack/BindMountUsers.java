package org.personalcontainers.manager.workload.stack;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.value.HostPath;

/** Finds the services that keep files in certain directories of the nodes. */
public final class BindMountUsers {
  private BindMountUsers() {}

  /** Returns the services of a stack that bind-mount one of the directories or a path in it. */
  public static List<ServiceName> in(RenderedStack stack, Collection<HostPath> directories) {
    return ComposeYaml.services(stack)
        .filter(service ->
            service.resources().mounts().stream().anyMatch(mount -> isIn(mount, directories)))
        .map(ComposeService::name)
        .toList();
  }

  private static boolean isIn(ServiceMount mount, Collection<HostPath> directories) {
    return mount instanceof ServiceMount.HostBind bind
        && directories.stream()
            .anyMatch(
                directory -> Path.of(bind.source()).normalize().startsWith(directory.value()));
  }
}
