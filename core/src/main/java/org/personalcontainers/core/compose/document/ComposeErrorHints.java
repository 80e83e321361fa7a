package org.personalcontainers.core.compose.document;

import java.util.Optional;
import org.personalcontainers.core.spec.tree.YamlFileType;

/** Describes compose files in error messages. */
public enum ComposeErrorHints implements YamlFileType {
  COMPOSE;

  public static final String MERGE_FILES =
      "deploy the file by its path with pcctl stack deploy, or merge the files with: pcctl stack config";

  @Override
  public String fileName() {
    return "compose file";
  }

  @Override
  public String emptyFileHint() {
    return "a minimal file is: services: {web: {image: nginx}}";
  }

  @Override
  public String exampleLine() {
    return "services: {web: {image: nginx}}";
  }

  @Override
  public Optional<String> misplacedKeyHint(String key) {
    return Optional.empty();
  }

  @Override
  public Aliases aliases() {
    return Aliases.EXPANDED;
  }
}
