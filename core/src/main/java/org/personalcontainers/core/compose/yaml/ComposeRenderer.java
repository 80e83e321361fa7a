package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ConfigOrSecret;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.rendered.SecretReference;
import org.personalcontainers.core.compose.rendered.SecretReferences;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ConfigOrSecretExtractor.UploadedFiles;
import org.personalcontainers.core.spec.tree.ExpansionBudget;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/**
 * Renders a self-contained compose file in which every service is labeled with its content hash.
 */
public final class ComposeRenderer {
  private final StackName stack;
  private final UploadedFiles files;
  private final ConfigOrSecretExtractor configs;
  private final ConfigOrSecretExtractor secrets;
  private final EnvFileInliner envFiles;
  private final ExpansionBudget printed = new ExpansionBudget();
  private final SortedMap<ServiceName, ContentHash> serviceHashes = new TreeMap<>();

  ComposeRenderer(
      StackName stack,
      Map<LocalFilePath, byte[]> uploaded,
      Set<SecretName> clusterSecrets,
      VariableValues values) {
    this.stack = stack;
    this.files = new UploadedFiles(uploaded);
    this.configs = new ConfigOrSecretExtractor(stack, "configs", files, Set.of());
    this.secrets = new ConfigOrSecretExtractor(stack, "secrets", files, clusterSecrets);
    this.envFiles = new EnvFileInliner(files, values);
  }

  RenderResult render(ComposeFile file) {
    Mapping document = YamlTreeEdits.without(file.document(), "version");
    Mapping extracted = secrets.extract(configs.extract(document, file.configs()), file.secrets());
    Mapping rendered =
        YamlTreeEdits.update(
            extracted, "services", services -> renderEachService(extracted, services, file));
    if (!files.missing().isEmpty()) {
      return new RenderResult.MissingFiles(files.missing());
    }
    if (!printed.hasRoom()) {
      return new RenderResult.Invalid(
          List.of(
              new FileProblem(
                  stack.value(),
                  1,
                  1,
                  KeyPath.ROOT,
                  "the services with their env files, networks and volumes expand to more than "
                      + ExpansionBudget.LIMIT,
                  "split the file into several stacks")));
    }
    return envFiles.problems().isEmpty()
        ? new RenderResult.Ready(
            new RenderedStack(
                ComposePrinter.print(rendered), configs.extracted(), secrets.extracted()),
            serviceHashes,
            secretReferences(file))
        : new RenderResult.Invalid(envFiles.problems());
  }

  /** The file can reference the same secret under two keys. */
  private SecretReferences secretReferences(ComposeFile file) {
    SortedMap<SecretName, SortedSet<ServiceName>> services = new TreeMap<>();
    for (ConfigOrSecret object : file.secrets().values()) {
      secrets
          .clusterSecret(object)
          .ifPresent(secret ->
              services
                  .computeIfAbsent(secret, _ -> new TreeSet<>())
                  .addAll(servicesUsingSecret(file, object.key())));
    }
    SortedMap<SecretName, SecretReference> references = new TreeMap<>();
    services.forEach((secret, users) ->
        references.put(
            secret, new SecretReference(SecretReference.placeholder(stack, secret), users)));
    return new SecretReferences(references);
  }

  private static List<ServiceName> servicesUsingSecret(ComposeFile file, ResourceName key) {
    return file.services().values().stream()
        .filter(service -> service.references().secrets().contains(key))
        .map(ComposeService::name)
        .toList();
  }

  private Mapping renderEachService(Mapping document, Mapping services, ComposeFile file) {
    Map<String, Entry> entries = new LinkedHashMap<>(services.byKey());
    Set<ServiceName> dependent = ServiceDependencies.of(file).keySet();
    Mapping unsized = withoutSizes(document);
    for (ComposeService service : file.services().values()) {
      Entry entry = entries.get(service.name().value());
      if (entry != null && printed.hasRoom()) {
        var value =
            renderService(
                entry.value(),
                service,
                dependent.contains(service.name()),
                describeResources(unsized, service));
        entries.put(entry.key(), new Entry(entry.key(), entry.position(), value));
      }
    }
    return YamlTreeEdits.with(services, entries);
  }

  private YamlNode renderService(
      YamlNode tree, ComposeService service, boolean isDependent, String resources) {
    if (!(tree instanceof Mapping mapping)) {
      return tree;
    }
    Mapping rendered =
        ServiceDefaults.apply(envFiles.inline(mapping, service), service, isDependent);
    String all =
        ComposePrinter.print(YamlTreeEdits.without(rendered, ServiceDependencies.KEY)) + resources;
    printed.tryAddValue(all.length());
    ContentHash content = ContentHash.of(all);
    serviceHashes.put(service.name(), content);
    return YamlTreeEdits.update(
        rendered,
        "deploy",
        deploy ->
            YamlTreeEdits.withSetting(
                YamlTreeEdits.withoutSetting(deploy, "labels", ServiceHashLabel.NAME),
                "labels",
                ServiceHashLabel.NAME,
                content.value()));
  }

  /**
   * Returns the definitions of everything that the service uses, as input for its hash. Other
   * definitions are excluded, because changing them would run a completed job again. The names of
   * configs and secrets already contain their content hashes.
   */
  private static String describeResources(Mapping document, ComposeService service) {
    return printSection(document, "networks", StackNetworks.used(service))
        + printSection(document, "volumes", volumes(service))
        + describeGrants(document, "configs", configs(document, service))
        + describeGrants(document, "secrets", service.references().secrets());
  }

  /** Includes the configs that were added after the file was parsed. */
  private static Set<ResourceName> configs(Mapping document, ComposeService service) {
    Set<ResourceName> keys = new TreeSet<>(service.references().configs());
    if (new ComposeNode(KeyPath.ROOT, document)
        .itemsAt("services", service.name().value(), "configs").stream()
            .anyMatch(DatabaseDefaults::isWrapper)) {
      keys.add(DatabaseDefaults.WRAPPER);
    }
    return keys;
  }

  /** A new size limit does not restart the services. */
  private static Mapping withoutSizes(Mapping document) {
    return YamlTreeEdits.update(
        document,
        "volumes",
        all ->
            YamlTreeEdits.mapValues(
                all,
                volume ->
                    volume instanceof Mapping keys
                        ? YamlTreeEdits.without(
                            YamlTreeEdits.without(keys, VolumeMount.SIZE_KEY),
                            VolumeMount.INITIAL_SIZE_KEY)
                        : volume));
  }

  public static Set<ResourceName> volumes(ComposeService service) {
    return service.resources().mounts().stream()
        .filter(ServiceMount.Volume.class::isInstance)
        .map(ServiceMount.Volume.class::cast)
        .flatMap(mount -> mount.volume().stream())
        .collect(Collectors.toSet());
  }

  private static String printSection(Mapping document, String section, Set<ResourceName> keys) {
    Set<String> names = keys.stream().map(ResourceName::value).collect(Collectors.toSet());
    return YamlTreeEdits.child(document, section)
        .map(all -> YamlTreeEdits.retainKeys(all, names))
        .filter(subset -> !subset.entries().isEmpty())
        .map(ComposePrinter::print)
        .orElse("");
  }

  private static String describeGrants(Mapping document, String section, Set<ResourceName> keys) {
    Optional<Mapping> all = YamlTreeEdits.child(document, section);
    return keys.stream()
        .flatMap(key -> all.flatMap(entries -> YamlTreeEdits.child(entries, key.value())).stream())
        .map(ComposePrinter::print)
        .collect(Collectors.joining("\n"));
  }

  /**
   * Replaces {@code env_file} with {@code environment}. Otherwise {@code docker stack deploy} would
   * need the files on the node, and would keep the quotes that docker compose strips.
   */
  private static final class EnvFileInliner {
    private static final String ENV_FILE = "env_file";
    private static final String ENVIRONMENT = "environment";

    private final UploadedFiles files;
    private final VariableValues overrides;
    private final List<FileProblem> problems = new ArrayList<>();
    private final ExpansionBudget inlined = new ExpansionBudget();

    /**
     * Creates an inliner for one stack.
     *
     * @param overrides the variables of the compose file, which also apply to its env files
     */
    EnvFileInliner(UploadedFiles files, VariableValues overrides) {
      this.files = files;
      this.overrides = overrides;
    }

    /**
     * The service's own environment overrides its env files, and a later file overrides an earlier
     * one.
     */
    Mapping inline(Mapping service, ComposeService parsed) {
      VariableValues[] layers =
          parsed.resources().envFiles().reversed().stream()
              .map(file -> values(file.path()))
              .toArray(VariableValues[]::new);
      Map<String, String> variables = new LinkedHashMap<>();
      VariableValues.merge(layers)
          .byName()
          .forEach((name, value) -> variables.put(name.value(), value.reveal()));
      Mapping rest = YamlTreeEdits.without(service, ENV_FILE);
      return variables.isEmpty() ? rest : YamlTreeEdits.withSettings(rest, ENVIRONMENT, variables);
    }

    private VariableValues values(LocalFilePath path) {
      VariableValues values = parse(path);
      if (values.byName().entrySet().stream()
          .allMatch(it ->
              inlined.tryAddValue(
                  it.getKey().value().length() + it.getValue().reveal().length()))) {
        return values;
      }
      problems.add(
          new FileProblem(
              path.value(),
              1,
              1,
              KeyPath.ROOT,
              "the env files of all services expand to more than " + ExpansionBudget.LIMIT,
              "give each service only the variables that it needs"));
      return VariableValues.NONE;
    }

    private VariableValues parse(LocalFilePath path) {
      return files
          .find(path)
          .filter(_ -> inlined.hasRoom() && problems.size() < ParseContext.MAX_PROBLEMS)
          .map(content -> EnvFileParser.parse(path.value(), content, overrides))
          .map(result ->
              switch (result) {
                case EnvParseResult.Parsed(VariableValues values) -> values;
                case EnvParseResult.Invalid(List<FileProblem> errors) -> {
                  problems.addAll(errors);
                  yield VariableValues.NONE;
                }
              })
          .orElse(VariableValues.NONE);
    }

    List<FileProblem> problems() {
      return List.copyOf(problems);
    }
  }
}
