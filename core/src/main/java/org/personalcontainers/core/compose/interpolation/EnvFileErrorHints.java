package org.personalcontainers.core.compose.interpolation;

import java.util.Optional;
import org.personalcontainers.core.spec.tree.YamlFileType;

/** Describes env files in error messages. */
enum EnvFileErrorHints implements YamlFileType {
  ENV;

  @Override
  public String fileName() {
    return "variables file";
  }

  @Override
  public String emptyFileHint() {
    return "add a line such as " + exampleLine();
  }

  @Override
  public String exampleLine() {
    return "DOMAIN=example.org";
  }

  @Override
  public Optional<String> misplacedKeyHint(String key) {
    return Optional.empty();
  }
}
