package org.personalcontainers.core.compose.yaml;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.database.BackupLabels;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.validation.ComposeReferenceCheck;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * Implements {@code x-isolated}, which a restored copy has. Such a stack gets no requests, reaches
 * nothing outside itself, and has its own copy of every mount.
 */
public final class StackIsolation {
  public static final String KEY = "x-isolated";

  /** These paths can be shared safely, if they are read-only. */
  private static final String SYSTEM_FILES = "/(etc|usr)/.*";

  private StackIsolation() {}

  static YamlNode.Mapping apply(YamlNode.Mapping document) {
    YamlNode.Mapping isolated = YamlTreeEdits.mapServices(document, StackIsolation::service);
    for (ComposeNode volume : new ComposeNode(KeyPath.ROOT, document).children("volumes")) {
      isolated =
          YamlTreeEdits.update(
              isolated,
              "volumes",
              all ->
                  YamlTreeEdits.update(
                      all,
                      volume.path().last(),
                      old ->
                          YamlTreeEdits.retainKeys(
                              old,
                              Set.of(
                                  VolumeMount.STORAGE_KEY,
                                  VolumeMount.SIZE_KEY,
                                  VolumeMount.INITIAL_SIZE_KEY))));
    }
    YamlNode.Mapping empty = YamlTreeEdits.empty(document.position());
    YamlNode internal = new YamlNode.Scalar(document.position(), "true", YamlNode.Style.PLAIN);
    return YamlTreeEdits.with(
        isolated,
        "networks",
        YamlTreeEdits.with(
            empty,
            ComposeReferenceCheck.DEFAULT_NETWORK,
            YamlTreeEdits.with(empty, "internal", internal)));
  }

  /** All services are on one network, on which they keep their aliases. */
  private static YamlNode.Mapping service(ComposeNode node, YamlNode.Mapping service) {
    YamlNode.Mapping network = YamlTreeEdits.empty(service.position());
    for (ComposeNode used : node.children("networks")) {
      for (ComposeNode alias : used.itemsAt("aliases")) {
        network = YamlTreeEdits.withItem(network, "aliases", alias.text().orElse(""));
      }
    }
    YamlNode.Mapping result =
        YamlTreeEdits.with(
            withoutRoutes(HostAccessKeys.remove(YamlTreeEdits.without(service, "ports"))),
            "networks",
            YamlTreeEdits.with(
                YamlTreeEdits.empty(service.position()),
                ComposeReferenceCheck.DEFAULT_NETWORK,
                network));
    result = SharedNetworks.remove(node, result);
    result = YamlTreeEdits.update(result, "deploy", StackIsolation::withoutRoutes);
    List<YamlNode> mounts = node.itemsAt("volumes").stream().map(StackIsolation::mount).toList();
    return mounts.isEmpty() ? result : LocalBindRewriter.withList(result, "volumes", mounts);
  }

  /** Removes the labels through which other programs find the service, or update it. */
  private static YamlNode.Mapping withoutRoutes(YamlNode.Mapping parent) {
    YamlNode.Mapping result = parent;
    for (String name :
        ComposeLabels.of(new ComposeNode(KeyPath.ROOT, parent).child("labels")).keySet()) {
      if (name.matches("(?i)(traefik|prometheus|org\\.personalcontainers)\\..*")
          && !name.startsWith(BackupLabels.LABEL)) {
        result = YamlTreeEdits.withoutSetting(result, "labels", name);
      }
    }
    return result;
  }

  /** Replaces an absolute path with a directory of the stack. */
  private static YamlNode mount(ComposeNode mount) {
    Optional<String> text = mount.text();
    String source =
        text.map(it -> it.contains(":") ? it.split(":", -1)[0] : "")
            .or(() -> mount.textAt("source"))
            .orElse("");
    boolean readOnly =
        text.map(it -> it.matches(".*:.*:(.*,)?ro(,.*)?"))
            .orElse(mount.child("read_only").filter(it -> it.hasText("true")).isPresent());
    if (!source.startsWith("/")
        || (readOnly && Path.of(source).normalize().toString().matches(SYSTEM_FILES))) {
      return mount.tree();
    }
    String own = "./" + BindSourcePath.of("." + source).configKey().value().replace('.', '-');
    return mount.tree() instanceof YamlNode.Mapping mapping
        ? YamlTreeEdits.with(mapping, "source", YamlTreeEdits.text(mapping.position(), own))
        : YamlTreeEdits.text(
            mount.tree().position(), own + text.orElseThrow().substring(source.length()));
  }
}
