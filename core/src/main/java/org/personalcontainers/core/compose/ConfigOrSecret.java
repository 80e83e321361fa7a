package org.personalcontainers.core.compose;

import java.util.Optional;
import org.personalcontainers.core.compose.variable.VariableValue;

/** A config or secret of a stack, with its optional explicit name and the source of its content. */
public record ConfigOrSecret(ResourceName key, Optional<ResourceName> name, Source source) {
  public sealed interface Source {}

  /** The content is a file that is uploaded with the compose file. */
  public record Local(LocalFilePath path) implements Source {}

  /** The content is in the compose file or in a variable. */
  public record Inline(VariableValue content) implements Source {}

  /** The object already exists in the swarm or is a cluster secret. */
  public record External() implements Source {}

  /** A driver provides the content. */
  public record FromDriver() implements Source {}
}
