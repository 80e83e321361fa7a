package org.personalcontainers.core.spec.yaml;

import java.util.Optional;
import org.personalcontainers.core.spec.tree.YamlFileType;

/** The file types cluster.yml and join.yml. */
enum SpecFileType implements YamlFileType {
  CLUSTER("cluster.yml", "add at least cluster: home and nodes: {pi1: {address: 192.168.1.11}}"),
  JOIN(
      "join.yml",
      "add three lines: cluster: home, key: pc-..., and managers: [pi1.local, 192.168.1.11]");

  private final String fileName;
  private final String emptyFileHint;

  SpecFileType(String fileName, String emptyFileHint) {
    this.fileName = fileName;
    this.emptyFileHint = emptyFileHint;
  }

  @Override
  public String fileName() {
    return fileName;
  }

  @Override
  public String emptyFileHint() {
    return emptyFileHint;
  }

  @Override
  public String exampleLine() {
    return "cluster: home";
  }

  @Override
  public Optional<String> misplacedKeyHint(String key) {
    Optional<String> path = ClusterSpecParser.KEYS.pathOf(key);
    return switch (this) {
      case CLUSTER ->
          path.map(to -> "move it to " + (to.equals(key) ? key + " at the top level" : to));
      case JOIN -> path.map(_ -> "move it to cluster.yml");
    };
  }
}
