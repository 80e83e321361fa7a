package org.personalcontainers.core.compose.project;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * Makes the relative paths of a file in another directory start at the project's directory.
 *
 * @param reader returns the text of a path, with its variables replaced if it starts with one
 */
record PathRebaser(String directory, Function<YamlNode.Scalar, String> reader) {
  /** Returns the path that another one names when it is read in a directory. */
  static String resolve(String directory, String path) {
    return path.startsWith("/") || path.startsWith("~") || path.contains("://")
        ? path
        : LocalFilePath.of(directory + "/" + path).display();
  }

  YamlNode.Mapping configsAndSecrets(YamlNode.Mapping document) {
    YamlNode.Mapping result = document;
    for (String section : List.of("configs", "secrets")) {
      result = change(result, section, all -> eachValue(all, object -> at(object, "file")));
    }
    return result;
  }

  /** Also gives {@code build} the long syntax, so that it can be merged. */
  YamlNode.Mapping service(YamlNode.Mapping service) {
    YamlNode.Mapping result =
        change(
            service,
            "build",
            build ->
                build instanceof YamlNode.Scalar
                    ? YamlTreeEdits.with(YamlTreeEdits.empty(build.position()), "context", build)
                    : build);
    if (directory.equals(".")) {
      return result;
    }
    result = change(result, "build", build -> at(build, "context"));
    result = change(result, "env_file", files -> eachItem(files, file -> at(path(file), "path")));
    return change(result, "volumes", mounts -> eachItem(mounts, this::mount));
  }

  /** Completes a merged service, whose build context is by default the directory of its file. */
  static YamlNode.Mapping withContext(YamlNode.Mapping service, String directory) {
    return change(
        service,
        "build",
        build ->
            build instanceof YamlNode.Mapping keys
                ? YamlTreeEdits.withDefault(keys, "context", directory)
                : build);
  }

  private YamlNode mount(YamlNode mount) {
    if (mount instanceof YamlNode.Scalar scalar) {
      String text = reader.apply(scalar);
      int colon = text.indexOf(':');
      return colon > 0 && text.startsWith(".")
          ? YamlTreeEdits.text(
              mount.position(),
              resolve(directory, text.substring(0, colon)) + text.substring(colon))
          : mount;
    }
    return new ComposeNode(KeyPath.ROOT, mount).textAt("type").orElse("").equals("bind")
        ? at(mount, "source")
        : mount;
  }

  private YamlNode at(YamlNode node, String key) {
    return node instanceof YamlNode.Mapping mapping ? change(mapping, key, this::path) : node;
  }

  private YamlNode path(YamlNode node) {
    return node instanceof YamlNode.Scalar scalar && !directory.equals(".")
        ? YamlTreeEdits.text(node.position(), resolve(directory, reader.apply(scalar)))
        : node;
  }

  private static YamlNode.Mapping change(
      YamlNode.Mapping mapping, String key, UnaryOperator<YamlNode> change) {
    return mapping
        .at(key)
        .map(value -> YamlTreeEdits.with(mapping, key, change.apply(value)))
        .orElse(mapping);
  }

  private static YamlNode eachItem(YamlNode node, UnaryOperator<YamlNode> change) {
    return node instanceof YamlNode.Sequence list
        ? new YamlNode.Sequence(
            list.position(), list.items().stream().map(change).toList(), list.extent())
        : change.apply(node);
  }

  private static YamlNode eachValue(YamlNode node, UnaryOperator<YamlNode> change) {
    return node instanceof YamlNode.Mapping mapping
        ? YamlTreeEdits.mapValues(mapping, change)
        : node;
  }
}
