package org.personalcontainers.core.compose.yaml;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.personalcontainers.core.compose.ConfigOrSecret;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.SecretReference;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/**
 * Extracts the configs or secrets of a stack and replaces them with external references. They are
 * created separately, so secret content is never written to a file.
 */
final class ConfigOrSecretExtractor {
  private final StackName stack;
  private final String section;
  private final UploadedFiles files;
  private final Set<SecretName> clusterSecrets;
  private final SortedMap<ContentHashedName, SwarmConfigOrSecret> extracted = new TreeMap<>();

  /**
   * Creates an extractor for one section.
   *
   * @param clusterSecrets the cluster secrets, which get a different name in the swarm
   */
  ConfigOrSecretExtractor(
      StackName stack, String section, UploadedFiles files, Set<SecretName> clusterSecrets) {
    this.stack = stack;
    this.section = section;
    this.files = files;
    this.clusterSecrets = clusterSecrets;
  }

  /** Returns the document with references in place of the content. */
  YamlNode.Mapping extract(
      YamlNode.Mapping document, SortedMap<ResourceName, ConfigOrSecret> objects) {
    Optional<YamlNode.Mapping> all = YamlTreeEdits.child(document, section);
    if (all.isEmpty()) {
      return document;
    }
    Map<String, Entry> entries = new LinkedHashMap<>(all.get().byKey());
    objects.forEach((key, object) ->
        entries.computeIfPresent(
            key.value(),
            (_, entry) ->
                new Entry(entry.key(), entry.position(), extract(entry.value(), object))));
    return YamlTreeEdits.with(document, section, YamlTreeEdits.with(all.get(), entries));
  }

  private YamlNode extract(YamlNode entry, ConfigOrSecret object) {
    return switch (object.source()) {
      case ConfigOrSecret.Local(var path) ->
          files.find(path).map(content -> extractContent(entry, object, content)).orElse(entry);
      case ConfigOrSecret.Inline(var content) ->
          extractContent(entry, object, content.reveal().getBytes(StandardCharsets.UTF_8));
      case ConfigOrSecret.External() ->
          clusterSecret(object)
              .map(secret -> reference(entry, SecretReference.placeholder(stack, secret)))
              .orElse(entry);
      case ConfigOrSecret.FromDriver() -> entry;
    };
  }

  private YamlNode extractContent(YamlNode entry, ConfigOrSecret object, byte[] content) {
    ComposeNode node = new ComposeNode(KeyPath.ROOT, entry);
    Optional<String> templating = node.textAt("template_driver");
    SortedMap<String, String> labels = ComposeLabels.of(node.child("labels"));
    ContentHashedName name = name(object, hash(content, templating, labels));
    extracted.put(name, SwarmConfigOrSecret.of(content, labels, templating));
    return reference(entry, name);
  }

  static YamlNode reference(YamlNode entry, ContentHashedName name) {
    YamlNode.Mapping reference =
        YamlTreeEdits.with(
            YamlTreeEdits.empty(entry.position()),
            "name",
            YamlTreeEdits.text(entry.position(), name.value()));
    return YamlTreeEdits.with(
        reference, "external", new YamlNode.Scalar(entry.position(), "true", YamlNode.Style.PLAIN));
  }

  /** Returns the cluster secret that the object refers to, if any. */
  Optional<SecretName> clusterSecret(ConfigOrSecret object) {
    return object.source() instanceof ConfigOrSecret.External
        ? Optional.of(new SecretName(object.name().orElse(object.key()).value()))
            .filter(clusterSecrets::contains)
        : Optional.empty();
  }

  /** Hashes only the content if there are no labels and no template driver. */
  private static ContentHash hash(
      byte[] content, Optional<String> templating, SortedMap<String, String> labels) {
    ContentHash contentHash = ContentHash.of(content);
    boolean plain = templating.isEmpty() && labels.isEmpty();
    String all = contentHash.value() + templating.orElse("") + labels;
    return plain ? contentHash : ContentHash.of(all);
  }

  private ContentHashedName name(ConfigOrSecret object, ContentHash content) {
    return object
        .name()
        .map(name -> ContentHashedName.of(name, content))
        .orElseGet(() -> ContentHashedName.of(stack, object.key(), content));
  }

  SortedMap<ContentHashedName, SwarmConfigOrSecret> extracted() {
    return extracted;
  }

  /**
   * The files that were uploaded with a compose file. Records the paths that are requested but
   * missing.
   */
  static final class UploadedFiles {
    private final Map<LocalFilePath, byte[]> contents;
    private final List<LocalFilePath> missing = new ArrayList<>();

    UploadedFiles(Map<LocalFilePath, byte[]> contents) {
      this.contents = contents;
    }

    Optional<byte[]> find(LocalFilePath path) {
      Optional<byte[]> content = Optional.ofNullable(contents.get(path));
      if (content.isEmpty()) {
        missing.add(path);
      }
      return content;
    }

    List<LocalFilePath> missing() {
      return List.copyOf(new TreeSet<>(missing));
    }
  }
}
