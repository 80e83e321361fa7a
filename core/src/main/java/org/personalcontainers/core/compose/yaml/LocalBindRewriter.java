package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.MountOptions;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.HostPath;

/** Replaces bind mounts of paths on the user's machine with configs or with paths on the nodes. */
public final class LocalBindRewriter {
  private LocalBindRewriter() {}

  /** What a container gets in place of a local path. */
  public sealed interface Replacement {
    /**
     * A config that the caller adds to the rendered stack.
     *
     * @param key its key in the file, which does not change with the content
     */
    record Config(ResourceName key, ContentHashedName name, boolean executable)
        implements Replacement {}

    record NodePath(HostPath path) implements Replacement {}
  }

  /**
   * Returns the local sources that a service mounts with {@code rw} or {@code read_only: false}.
   */
  public static Set<BindSourcePath> explicitlyWritable(ComposeFile file) {
    Set<BindSourcePath> sources = new TreeSet<>();
    for (ComposeService service : file.services().values()) {
      for (ServiceMount mount : service.resources().mounts()) {
        if (mount instanceof ServiceMount.LocalBind bind
            && bind.options().access() == MountOptions.Access.READ_WRITE) {
          sources.add(bind.source());
        }
      }
    }
    return sources;
  }

  /** In a valid file, the items correspond to the service's parsed mounts. */
  public static List<ComposeNode> volumes(ComposeFile file, ComposeService service) {
    return ComposeNode.root(file).itemsAt("services", service.name().value(), "volumes");
  }

  /** Returns the file to render. Every local source must have a replacement. */
  public static ComposeFile rewrite(
      ComposeFile file, Map<BindSourcePath, Replacement> replacements) {
    YamlNode.Mapping document = file.document();
    SortedMap<ServiceName, ComposeService> services = new TreeMap<>(file.services());
    for (ComposeService service : file.services().values()) {
      if (service.resources().mounts().stream()
          .anyMatch(ServiceMount.LocalBind.class::isInstance)) {
        services.put(service.name(), withConfigs(service, replacements));
        UnaryOperator<YamlNode.Mapping> edit =
            tree -> rewrite(tree, service, volumes(file, service), replacements);
        document = YamlTreeEdits.updateService(document, service.name().value(), edit);
      }
    }
    for (Replacement replacement : replacements.values()) {
      if (replacement instanceof Replacement.Config(var key, var name, _)) {
        document =
            YamlTreeEdits.update(
                document,
                "configs",
                all ->
                    YamlTreeEdits.with(
                        all, key.value(), ConfigOrSecretExtractor.reference(all, name)));
      }
    }
    return file.with(document, services);
  }

  /** The hash of a service covers the configs that it references. */
  private static ComposeService withConfigs(
      ComposeService service, Map<BindSourcePath, Replacement> replacements) {
    SortedSet<ResourceName> configs = new TreeSet<>(service.references().configs());
    List<ServiceMount> mounts = new ArrayList<>();
    for (ServiceMount mount : service.resources().mounts()) {
      if (mount instanceof ServiceMount.LocalBind bind) {
        switch (Objects.requireNonNull(replacements.get(bind.source()))) {
          case Replacement.Config config -> configs.add(config.key());
          case Replacement.NodePath(HostPath path) ->
              mounts.add(new ServiceMount.HostBind(path.value(), bind.target(), bind.options()));
        }
      } else {
        mounts.add(mount);
      }
    }
    return new ComposeService(
        service.name(),
        service.image(),
        new ComposeService.Resources(
            service.resources().ports(),
            mounts,
            service.resources().envFiles(),
            service.resources().hostAccess()),
        new ComposeService.References(
            service.references().networks(), configs, service.references().secrets()),
        service.metadata());
  }

  private static YamlNode.Mapping rewrite(
      YamlNode.Mapping tree,
      ComposeService service,
      List<ComposeNode> items,
      Map<BindSourcePath, Replacement> replacements) {
    List<YamlNode> volumes = new ArrayList<>();
    List<YamlNode> configs = new ArrayList<>();
    new ComposeNode(KeyPath.ROOT, tree)
        .child("configs")
        .ifPresent(list -> list.items().forEach(item -> configs.add(item.tree())));
    for (int i = 0; i < items.size(); i++) {
      ComposeNode item = items.get(i);
      if (service.resources().mounts().get(i) instanceof ServiceMount.LocalBind bind) {
        switch (Objects.requireNonNull(replacements.get(bind.source()))) {
          case Replacement.Config config ->
              configs.add(grant(tree.position(), config, bind.target()));
          case Replacement.NodePath(HostPath path) -> volumes.add(withSource(item, path));
        }
      } else {
        volumes.add(item.tree());
      }
    }
    return withList(withList(tree, "volumes", volumes), "configs", configs);
  }

  private static YamlNode withSource(ComposeNode item, HostPath path) {
    SourcePosition position = item.tree().position();
    if (item.tree() instanceof YamlNode.Mapping mapping) {
      return YamlTreeEdits.with(mapping, "source", YamlTreeEdits.text(position, path.value()));
    }
    String text = item.text().orElseThrow();
    return YamlTreeEdits.text(position, path + text.substring(text.indexOf(':')));
  }

  private static YamlNode grant(SourcePosition position, Replacement.Config config, String target) {
    YamlNode.Mapping grant =
        YamlTreeEdits.withDefault(
            YamlTreeEdits.withDefault(
                YamlTreeEdits.empty(position), "source", config.key().value()),
            "target",
            target);
    return config.executable()
        ? YamlTreeEdits.with(
            grant, "mode", new YamlNode.Scalar(position, "0555", YamlNode.Style.PLAIN))
        : grant;
  }

  static YamlNode.Mapping withList(YamlNode.Mapping tree, String key, List<YamlNode> items) {
    return items.isEmpty()
        ? YamlTreeEdits.without(tree, key)
        : YamlTreeEdits.with(
            tree, key, new YamlNode.Sequence(tree.position(), items, YamlNode.Extent.COMPLETE));
  }
}
