package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ConfigOrSecret;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.rendered.ContentHashedName;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SwarmConfigOrSecret;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.SortedCopies;

/**
 * Recovers the local files of a deployed stack from its rendered form, so that an edited compose
 * file can use them without an upload.
 */
public final class DeployedFiles {
  public static final DeployedFiles NONE = new DeployedFiles();

  /** A bind mount source that is probably a file. Docker would mount an empty directory. */
  private static final Pattern FILE_NAME =
      Pattern.compile(".*/[^/]+\\.[A-Za-z]\\w+|.*file|.*/\\.(env|htaccess|htpasswd)");

  private final Map<LocalFilePath, SwarmConfigOrSecret> files = new HashMap<>();
  private final Map<BindSourcePath, Bind> binds = new HashMap<>();

  /** Rendering merges the env files of a service, so only the same list can be used again. */
  private final Map<List<RequiredFile>, SortedMap<String, String>> environments = new HashMap<>();

  private DeployedFiles() {}

  /**
   * Collects the files of one revision.
   *
   * @param source the compose file as it was deployed
   * @param rendered its rendered form
   * @param stack has the content of the configs and secrets
   */
  public DeployedFiles(ComposeFile source, ComposeFile rendered, RenderedStack stack) {
    addFiles(source.configs(), rendered.configs(), stack.configs());
    addFiles(source.secrets(), rendered.secrets(), stack.secrets());
    for (BindSourcePath path : source.localBindSources()) {
      Optional<String> content =
          find(path.configKey(), rendered.configs(), stack.configs())
              .map(SwarmConfigOrSecret::base64);
      binds.put(path, new Bind(content, isExecutable(rendered, path)));
    }
    for (ComposeService service : source.services().values()) {
      SortedMap<String, String> variables = environment(rendered, service);
      variables.keySet().removeAll(environment(source, service).keySet());
      environments
          .computeIfAbsent(service.resources().envFiles(), _ -> new TreeMap<>())
          .putAll(variables);
    }
  }

  private void addFiles(
      Map<ResourceName, ConfigOrSecret> source,
      Map<ResourceName, ConfigOrSecret> rendered,
      Map<ContentHashedName, SwarmConfigOrSecret> contents) {
    for (ConfigOrSecret object : source.values()) {
      if (object.source() instanceof ConfigOrSecret.Local(var path)) {
        find(object.key(), rendered, contents).ifPresent(content -> files.put(path, content));
      }
    }
  }

  private static Optional<SwarmConfigOrSecret> find(
      ResourceName key,
      Map<ResourceName, ConfigOrSecret> rendered,
      Map<ContentHashedName, SwarmConfigOrSecret> contents) {
    return Optional.ofNullable(rendered.get(key))
        .flatMap(ConfigOrSecret::name)
        .map(name -> contents.get(new ContentHashedName(name.value())));
  }

  private static boolean isExecutable(ComposeFile rendered, BindSourcePath path) {
    return ComposeNode.root(rendered).children("services").stream()
        .flatMap(service -> service.child("configs").stream())
        .flatMap(grants -> grants.items().stream())
        .filter(grant -> grant.child("mode").isPresent())
        .flatMap(grant -> grant.child("source").stream())
        .anyMatch(key -> key.hasText(path.configKey().value()));
  }

  private static SortedMap<String, String> environment(ComposeFile file, ComposeService service) {
    return ComposeLabels.of(node(file, service).child("environment"));
  }

  private static ComposeNode node(ComposeFile file, ComposeService service) {
    return ComposeNode.root(file).descendant("services", service.name().value()).orElseThrow();
  }

  /**
   * What an edited compose file needs for rendering.
   *
   * @param file the edited file with the variables of its env files
   * @param files the configs and secrets, in base64
   * @param problems one for each reference to a file that is not available
   */
  public record Resolved(
      ComposeFile file,
      SortedMap<LocalFilePath, String> files,
      SortedMap<BindSourcePath, Bind> binds,
      List<FileProblem> problems) {
    public Resolved {
      files = SortedCopies.copy(files);
      binds = SortedCopies.copy(binds);
      problems = List.copyOf(problems);
    }
  }

  /**
   * The source of a local bind mount.
   *
   * @param content in base64; empty if the source is a path on the cluster volume
   */
  public record Bind(Optional<String> content, boolean executable) {}

  /**
   * Finds the files of an edited compose file. A built-in stack can also use its packaged files.
   */
  public Resolved resolve(String fileName, ComposeFile edited) {
    List<ComposeNode> missing = new ArrayList<>();
    SortedMap<LocalFilePath, String> contents = new TreeMap<>();
    for (String section : List.of("configs", "secrets")) {
      for (ConfigOrSecret object :
          (section.equals("configs") ? edited.configs() : edited.secrets()).values()) {
        if (object.source() instanceof ConfigOrSecret.Local(var path)) {
          ComposeNode node =
              ComposeNode.root(edited).descendant(section, object.key().value()).orElseThrow();
          Optional.ofNullable(files.get(path))
              .map(SwarmConfigOrSecret::base64)
              .or(() ->
                  StackCatalogue.file(fileName, path).map(Base64.getEncoder()::encodeToString))
              .ifPresentOrElse(
                  content -> contents.put(path, content),
                  () -> missing.add(node.child("file").orElse(node)));
        }
      }
    }
    SortedMap<BindSourcePath, Bind> sources = bindSources(edited, missing);
    ComposeFile file = withEnvironments(edited, missing);
    return new Resolved(
        file,
        contents,
        sources,
        missing.stream()
            .map(node -> problem(fileName, node))
            .sorted(Comparator.comparingInt(FileProblem::line))
            .limit(ParseContext.MAX_PROBLEMS)
            .toList());
  }

  /** A new directory starts empty. A config cannot become a writable file without an upload. */
  private SortedMap<BindSourcePath, Bind> bindSources(
      ComposeFile edited, List<ComposeNode> missing) {
    Set<BindSourcePath> writable = LocalBindRewriter.explicitlyWritable(edited);
    SortedMap<BindSourcePath, Bind> sources = new TreeMap<>();
    for (ComposeService service : edited.services().values()) {
      List<ComposeNode> items = LocalBindRewriter.volumes(edited, service);
      for (int i = 0; i < items.size(); i++) {
        if (service.resources().mounts().get(i) instanceof ServiceMount.LocalBind bind) {
          BindSourcePath path = bind.source();
          Bind source = binds.getOrDefault(path, new Bind(Optional.empty(), false));
          sources.put(path, source);
          if (binds.containsKey(path)
              ? source.content().isPresent() && writable.contains(path)
              : FILE_NAME.matcher(path.value()).matches()) {
            missing.add(items.get(i));
          }
        }
      }
    }
    return sources;
  }

  private ComposeFile withEnvironments(ComposeFile edited, List<ComposeNode> missing) {
    YamlNode.Mapping document = edited.document();
    SortedMap<ServiceName, ComposeService> services = new TreeMap<>();
    for (ComposeService service : edited.services().values()) {
      ComposeService.Resources resources = service.resources();
      Map<String, String> variables =
          environments.getOrDefault(resources.envFiles(), Collections.emptySortedMap());
      if (!environments.containsKey(resources.envFiles()) && needsEnvFiles(resources.envFiles())) {
        missing.add(node(edited, service).child("env_file").orElseThrow());
      }
      if (!resources.envFiles().isEmpty() && !variables.isEmpty()) {
        UnaryOperator<YamlNode.Mapping> add =
            tree -> YamlTreeEdits.withSettings(tree, "environment", variables);
        document = YamlTreeEdits.updateService(document, service.name().value(), add);
      }
      services.put(
          service.name(),
          new ComposeService(
              service.name(),
              service.image(),
              new ComposeService.Resources(
                  resources.ports(), resources.mounts(), List.of(), resources.hostAccess()),
              service.references(),
              service.metadata()));
    }
    return edited.with(document, services);
  }

  /** An optional file can be skipped, unless it was deployed. */
  private boolean needsEnvFiles(List<RequiredFile> envFiles) {
    Set<LocalFilePath> deployed =
        environments.keySet().stream()
            .flatMap(List::stream)
            .map(RequiredFile::path)
            .collect(Collectors.toSet());
    return envFiles.stream()
        .anyMatch(file ->
            file.use() != RequiredFile.Use.OPTIONAL_ENVIRONMENT || deployed.contains(file.path()));
  }

  private static FileProblem problem(String file, ComposeNode node) {
    SourcePosition position = node.tree().position();
    return new FileProblem(
        file,
        position.line(),
        position.column(),
        node.path(),
        "this needs a local file that the cluster does not have",
        "to upload it, save the compose file next to it and run: pcctl stack deploy FILE");
  }
}
