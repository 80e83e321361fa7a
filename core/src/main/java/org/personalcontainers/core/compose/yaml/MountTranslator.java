package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Applies the {@link StorageChoices} to a file. A chosen absolute path or anonymous volume becomes
 * a relative bind mount, and a chosen named volume becomes one that the cluster manages.
 */
record MountTranslator(StorageChoices choices) {
  private static final String VOLUMES = "volumes";

  /**
   * Debian 13 has no such file, and swarm starts no task while the source of a mount is missing.
   */
  private static final String TIME_ZONE_FILE = "/etc/timezone";

  static YamlNode.Mapping apply(
      YamlNode.Mapping document, VariableValues values, ComposeDiagnostics diagnostics) {
    if (!diagnostics.problems().isEmpty()) {
      return document;
    }
    try {
      MountTranslator translator = new MountTranslator(StorageChoices.of(values));
      return translator.volumes(YamlTreeEdits.mapServices(document, translator::service));
    } catch (InvalidValueException invalid) {
      diagnostics.reject(
          KeyPath.ROOT.key("services"),
          document.at("services").orElse(document),
          invalid.problem(),
          invalid.remedy());
      return document;
    }
  }

  private Optional<BindSourcePath> replacement(String source) {
    return choices
        .find(source)
        .filter(choice -> choice != StorageChoices.Choice.EXTERNAL)
        .flatMap(_ -> StorageChoices.bindSource(StorageChoices.normalize(source)));
  }

  private YamlNode.Mapping service(ComposeNode node, YamlNode.Mapping service) {
    String prefix = node.path().last() + ":";
    List<YamlNode> before = node.itemsAt(VOLUMES).stream().map(ComposeNode::tree).toList();
    List<YamlNode> items = new ArrayList<>();
    // The file need not mention a volume that the image declares.
    SortedSet<String> missing = new TreeSet<>(choices.bySource().keySet());
    missing.removeIf(source -> !source.startsWith(prefix));
    for (ComposeNode item : node.itemsAt(VOLUMES)) {
      List<String> parts = parts(item);
      String source = parts.getFirst();
      String anonymous = prefix + parts.get(1);
      InvalidValueException.ifValid(() -> StorageChoices.normalize(anonymous))
          .ifPresent(missing::remove);
      if (!source.equals(TIME_ZONE_FILE)) {
        items.add(
            Optional.of(source.isEmpty() ? anonymous : source)
                .filter(_ -> source.startsWith("/") || (source.isEmpty() && isVolume(item)))
                .flatMap(this::replacement)
                .map(path -> bind(service, path, parts.get(1), parts.get(2)))
                .orElse(item.tree()));
      }
    }
    for (String source : missing) {
      replacement(source)
          .ifPresent(path -> items.add(bind(service, path, source.substring(prefix.length()), "")));
    }
    return items.equals(before) ? service : LocalBindRewriter.withList(service, VOLUMES, items);
  }

  private static boolean isVolume(ComposeNode item) {
    return item.textAt("type").orElse("volume").equals("volume");
  }

  /** Returns the source, the target and the options of a mount in either syntax. */
  private static List<String> parts(ComposeNode item) {
    if (item.text().isEmpty()) {
      return List.of(
          item.textAt("source").orElse(""),
          item.textAt("target").orElse(""),
          item.textAt("read_only").orElse("").equals("true") ? "ro" : "");
    }
    String text = item.text().orElseThrow();
    return List.of(((text.contains(":") ? "" : ":") + text + "::").split(":", -1));
  }

  private static YamlNode bind(
      YamlNode service, BindSourcePath source, String target, String options) {
    return YamlTreeEdits.text(
        service.position(), source + ":" + target + (options.isEmpty() ? "" : ":" + options));
  }

  private YamlNode.Mapping volumes(YamlNode.Mapping document) {
    YamlNode.Mapping result = document;
    for (ComposeNode volume : new ComposeNode(KeyPath.ROOT, document).children(VOLUMES)) {
      String key = volume.path().last();
      StorageChoices.Choice choice = choices.bySource().get(key);
      if (choice != null && choice != StorageChoices.Choice.EXTERNAL) {
        result =
            YamlTreeEdits.update(
                result,
                VOLUMES,
                all -> YamlTreeEdits.update(all, key, old -> managed(volume, old, choice)));
      }
    }
    return result;
  }

  /** The volume keeps its name in Docker, so that existing data is found. */
  private static YamlNode.Mapping managed(
      ComposeNode volume, YamlNode.Mapping old, StorageChoices.Choice choice) {
    YamlNode.Mapping result = old;
    if (volume.isExternal()) {
      result =
          YamlTreeEdits.withDefault(
              result, "name", volume.textAt("external", "name").orElse(volume.path().last()));
    }
    for (String key : List.of("external", "driver", "driver_opts")) {
      result = YamlTreeEdits.without(result, key);
    }
    return choice.kind().isEmpty()
        ? result
        : YamlTreeEdits.with(
            result,
            VolumeMount.STORAGE_KEY,
            YamlTreeEdits.text(old.position(), choice.kind().get().keyword()));
  }
}
