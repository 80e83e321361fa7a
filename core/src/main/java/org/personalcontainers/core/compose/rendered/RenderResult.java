package org.personalcontainers.core.compose.rendered;

import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.value.SortedCopies;

/** The result of rendering a stack for swarm. */
public sealed interface RenderResult {
  /**
   * The stack can be deployed.
   *
   * @param services the content hash of each service; a service with an unchanged hash needs no
   *     update
   * @param secrets the cluster secrets that must still be resolved
   */
  record Ready(
      RenderedStack stack, SortedMap<ServiceName, ContentHash> services, SecretReferences secrets)
      implements RenderResult {
    public Ready {
      services = SortedCopies.copy(services);
    }
  }

  /** At least one referenced file was not uploaded. */
  record MissingFiles(List<LocalFilePath> paths) implements RenderResult {
    public MissingFiles {
      paths = List.copyOf(paths);
    }
  }

  /** At least one uploaded file is invalid. */
  record Invalid(List<FileProblem> problems) implements RenderResult {
    public Invalid {
      problems = List.copyOf(problems);
    }
  }
}
