package org.personalcontainers.core.compose;

import java.util.List;
import java.util.SortedMap;
import org.personalcontainers.core.spec.SortedCopies;
import org.personalcontainers.core.spec.tree.FileProblem;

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
