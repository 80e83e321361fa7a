package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.ExpansionBudget;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Replaces the read-only mount of a directory with a mount of each of its files, which become
 * configs.
 */
public final class DirectoryMounts {
  private static final Pattern READ_ONLY = Pattern.compile("(\\.[^:$]*):([^:]+):ro");

  private DirectoryMounts() {}

  /**
   * Returns the new text of a valid file, or empty if it has no such mount.
   *
   * @param files returns the relative paths of all files below a source, or none if it is no
   *     directory
   */
  public static Optional<String> expand(String text, Function<BindSourcePath, List<String>> files) {
    Mapping document = (Mapping) ComposeYaml.tree(text);
    ExpansionBudget added = new ExpansionBudget();
    Mapping expanded =
        YamlTreeEdits.mapServices(
            document,
            (node, service) ->
                node.itemsAt("volumes").isEmpty()
                    ? service
                    : LocalBindRewriter.withList(
                        service,
                        "volumes",
                        node.itemsAt("volumes").stream()
                            .flatMap(mount -> expand(mount, files))
                            .map(mount -> counted(mount, added))
                            .toList()));
    return Optional.of(ComposePrinter.printSource(expanded))
        .filter(it -> !it.equals(ComposePrinter.printSource(document)));
  }

  private static YamlNode counted(YamlNode mount, ExpansionBudget added) {
    if (!added.tryAdd(mount)) {
      throw new InvalidValueException(
          "the mounted directories expand to more than " + ExpansionBudget.LIMIT,
          "mount fewer files, or put them into an image");
    }
    return mount;
  }

  private static Stream<YamlNode> expand(
      ComposeNode mount, Function<BindSourcePath, List<String>> files) {
    Matcher parts =
        READ_ONLY.matcher(
            mount
                .text()
                .orElseGet(() ->
                    "%s:%s:%s"
                        .formatted(
                            mount.textAt("source").orElse(""),
                            mount.textAt("target").orElse(""),
                            mount.textAt("read_only").equals(Optional.of("true")) ? "ro" : "rw")));
    List<String> names =
        parts.matches() ? files.apply(BindSourcePath.of(parts.group(1))) : List.of();
    return names.isEmpty()
        ? Stream.of(mount.tree())
        : names.stream()
            .map(name ->
                YamlTreeEdits.text(
                    mount.tree().position(),
                    "%1$s/%3$s:%2$s/%3$s:ro"
                        .formatted(parts.group(1), parts.group(2), name.replace("$", "$$"))
                        .replace("//", "/")));
  }
}
