package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Extent;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlNode.Style;

/**
 * Converts a service's {@code tmpfs:} and {@code shm_size:} keys, which {@code docker stack deploy}
 * ignores, to equivalent entries under {@code volumes:}.
 */
record TmpfsConverter(ComposeDiagnostics diagnostics) {
  private static final String KEY = "tmpfs";
  private static final String SHM_SIZE = "shm_size";
  private static final String SHM = "/dev/shm";
  private static final String MOUNTS = "volumes";
  private static final Pattern SIZE = Pattern.compile("size=([0-9]{1,9})([kKmMgG]?)");
  private static final Map<String, Long> UNITS =
      Map.of("", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30);

  Mapping convert(Mapping document) {
    return YamlTreeEdits.mapServices(document, this::convert);
  }

  private Mapping convert(ComposeNode service, Mapping mapping) {
    Optional<ComposeNode> tmpfs = service.child(KEY);
    Optional<ComposeNode> shmSize = service.child(SHM_SIZE);
    if (tmpfs.isEmpty() && shmSize.isEmpty()) {
      return mapping;
    }
    List<YamlNode> mounts = new ArrayList<>();
    service.itemsAt(MOUNTS).forEach(node -> mounts.add(node.tree()));
    tmpfs.ifPresent(list -> list.items().forEach(node -> mounts.add(mount(node))));
    if (shmSize.isPresent() && mounts.stream().noneMatch(TmpfsConverter::mountsShm)) {
      YamlNode size = shmSize.get().tree();
      mounts.add(
          YamlTreeEdits.update(
              mount(size.position(), SHM), KEY, all -> YamlTreeEdits.with(all, "size", size)));
    }
    SourcePosition position = tmpfs.or(() -> shmSize).orElseThrow().tree().position();
    return YamlTreeEdits.with(
        YamlTreeEdits.without(YamlTreeEdits.without(mapping, KEY), SHM_SIZE),
        MOUNTS,
        new YamlNode.Sequence(position, mounts, Extent.COMPLETE));
  }

  private static boolean mountsShm(YamlNode mount) {
    ComposeNode node = new ComposeNode(KeyPath.ROOT, mount);
    return List.of(node.child("target").orElse(node).text().orElse("").split(":", -1))
        .contains(SHM);
  }

  private static Mapping mount(SourcePosition position, String target) {
    Mapping typed = YamlTreeEdits.withDefault(YamlTreeEdits.empty(position), "type", KEY);
    return YamlTreeEdits.withDefault(typed, "target", target);
  }

  /** Converts an entry such as {@code /run} or {@code /run:size=64m,mode=1777}. */
  private YamlNode mount(ComposeNode node) {
    List<String> fields = List.of(node.text().orElse("").split("[:,]", -1));
    Mapping mount = mount(node.tree().position(), fields.getFirst());
    List<String> options = fields.subList(1, fields.size());
    List<Matcher> sizes = options.stream().map(SIZE::matcher).filter(Matcher::matches).toList();
    if (sizes.size() < options.size()) {
      warnIgnoredOptions(node);
    }
    return sizes.isEmpty()
        ? mount
        : YamlTreeEdits.update(mount, KEY, all -> withSize(all, sizes.getLast()));
  }

  private static Mapping withSize(Mapping options, Matcher size) {
    long unit = UNITS.getOrDefault(size.group(2).toLowerCase(Locale.ROOT), 1L);
    String bytes = String.valueOf(Long.parseLong(size.group(1)) * unit);
    return YamlTreeEdits.with(
        options, "size", new YamlNode.Scalar(options.position(), bytes, Style.PLAIN));
  }

  private void warnIgnoredOptions(ComposeNode node) {
    diagnostics.warn(
        node,
        "swarm supports only the size option for tmpfs, such as size=64m",
        "remove the other options");
  }
}
