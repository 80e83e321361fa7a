package org.personalcontainers.core.compose.project;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ExtendsResolver;
import org.personalcontainers.core.spec.tree.ExpansionBudget;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlValueDescriptions;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Merges a compose file with its override file, and with the files that it includes and extends.
 * Variables are not replaced, so the result has no secret values.
 */
public final class ComposeProject {
  /** The conventional names of a project's file, in order of preference. */
  public static final List<String> FILE_NAMES =
      List.of(
          "compose.yml",
          "compose.yaml",
          "docker-compose.yml",
          "docker-compose.yaml",
          "stack.yml",
          "stack.yaml");

  private static final String INCLUDE = "include";
  private static final List<String> SECTIONS =
      List.of("services", "networks", "volumes", "configs", "secrets");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\$|(\\$\\{?)([A-Za-z_]\\w{0,199})");

  private final SourceReader reader;
  private final Map<LocalFilePath, ComposeSource> sources = new HashMap<>();
  private final ExpansionBudget copies = new ExpansionBudget();
  private final SortedMap<VariableName, VariableValue> includedValues = new TreeMap<>();

  /** Reads the files of a project. Paths start at its directory. */
  public interface SourceReader {
    /** Returns empty if the file does not exist. */
    Optional<String> text(LocalFilePath path);
  }

  /**
   * The merged file.
   *
   * @param values from the env files of included projects, under names that only these use
   */
  public record Merged(String text, VariableValues values) {}

  /** A file cannot be merged. */
  public static final class MergeException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient List<FileProblem> problems;

    MergeException(List<FileProblem> problems) {
      super(problems.getFirst().message());
      this.problems = problems;
    }

    public List<FileProblem> problems() {
      return problems;
    }
  }

  private ComposeProject(SourceReader reader) {
    this.reader = reader;
  }

  /**
   * Returns the names that the override file of a project's file can have, in order of preference.
   */
  public static Stream<String> overrideNames(String file) {
    return Stream.of(file.replaceFirst("\\.ya?ml$", ""), "compose", "docker-compose")
        .flatMap(name -> Stream.of(name + ".override.yml", name + ".override.yaml"));
  }

  /** Returns empty if the file uses no other one. Throws {@link MergeException}. */
  public static Optional<Merged> merge(
      LocalFilePath file,
      String text,
      List<LocalFilePath> overrides,
      SourceReader reader,
      VariableValues values) {
    ComposeSource main = ComposeSource.parse(file, text);
    boolean usesOthers =
        main.root().child(INCLUDE).isPresent()
            || main.root().children("services").stream()
                .anyMatch(service -> service.descendant(ExtendsResolver.KEY, "file").isPresent());
    if (overrides.isEmpty() && !usesOthers) {
      return Optional.empty();
    }
    List<ComposeSource> files = new ArrayList<>(List.of(main.requireValid()));
    overrides.forEach(
        path -> files.add(ComposeSource.parse(path, reader.text(path).orElse("")).requireValid()));
    ComposeProject project = new ComposeProject(reader);
    String merged = ComposePrinter.printSource(project.load(files, ".", values, 0));
    return Optional.of(new Merged(merged, new VariableValues(project.includedValues)));
  }

  /** Merges files whose relative paths start at the directory. */
  private Mapping load(
      List<ComposeSource> files, String directory, VariableValues values, int depth) {
    Mapping merged = YamlTreeEdits.empty(SourcePosition.START);
    for (ComposeSource file : files) {
      Mapping own =
          YamlTreeEdits.mapServices(
              rebaser(file, directory, values)
                  .configsAndSecrets(YamlTreeEdits.without(file.tree(), INCLUDE)),
              (node, _) -> service(file, node, directory, values, 0));

      for (ComposeNode include : includes(file)) {
        own = add(own, include(file, include, directory, values, depth), file, include);
      }
      merged = file.mergeInto(merged, KeyPath.ROOT, withoutNulls(own));
    }
    return merged;
  }

  private static List<ComposeNode> includes(ComposeSource file) {
    Optional<ComposeNode> include = file.root().child(INCLUDE);
    if (include.filter(it -> it.tree() instanceof Mapping).isPresent()) {
      throw file.reject(include.get(), "expected a list", "use include: [other.yml]");
    }
    return file.root().itemsAt(INCLUDE);
  }

  /** A name without a value must not replace the definition in an earlier file. */
  private static Mapping withoutNulls(Mapping document) {
    UnaryOperator<YamlNode> emptyIfNull =
        value ->
            YamlValueDescriptions.isNull(value) ? YamlTreeEdits.empty(value.position()) : value;
    Mapping result = document;
    for (String section : SECTIONS) {
      if (document.at(section).map(emptyIfNull).orElse(null) instanceof Mapping all) {
        result = YamlTreeEdits.with(result, section, YamlTreeEdits.mapValues(all, emptyIfNull));
      }
    }
    return result;
  }

  private PathRebaser rebaser(ComposeSource file, String directory, VariableValues values) {
    return new PathRebaser(
        directory,
        scalar -> {
          ComposeNode node = new ComposeNode(KeyPath.ROOT, scalar);
          String path =
              scalar.text().startsWith("$")
                  ? file.interpolate(node, values).replace("$", "$$")
                  : scalar.text();
          requireRoom(copies.tryAddValue(directory.length() + path.length()), file, node);
          return path;
        });
  }

  private static void requireRoom(boolean hasRoom, ComposeSource file, ComposeNode node) {
    if (!hasRoom) {
      throw file.reject(
          node,
          "include and extends copy more than " + ExpansionBudget.LIMIT,
          "split the project into several stacks");
    }
  }

  /** Returns a service with everything that it extends. */
  private Mapping service(
      ComposeSource file, ComposeNode node, String directory, VariableValues values, int depth) {
    Mapping own =
        rebaser(file, directory, values)
            .service(YamlTreeEdits.without((Mapping) node.tree(), ExtendsResolver.KEY));
    ComposeNode reference = node.child(ExtendsResolver.KEY).orElse(null);
    if (reference == null) {
      return own;
    }
    if (depth == ExtendsResolver.MAX_CHAIN) {
      throw file.reject(
          reference,
          "the services extend each other in a cycle, or too deeply",
          "remove one extends key");
    }
    Optional<ComposeSource> other =
        reference.child("file").map(path -> read(file, path, directory, values));
    ComposeSource source = other.orElse(file);
    String name = file.interpolate(reference.child("service").orElse(reference), values);
    ComposeNode parent =
        source
            .root()
            .descendant("services", name)
            .filter(it -> it.tree() instanceof Mapping)
            .orElseThrow(() ->
                file.reject(
                    reference,
                    source.path() + " has no service " + quoted(name),
                    "name one of its services"));
    requireRoom(copies.tryAdd(parent.tree()), file, reference);
    Mapping inherited =
        service(
            source,
            parent,
            other.map(ComposeProject::directoryOf).orElse(directory),
            values,
            depth + 1);
    return file.mergeInto(
        other.map(it -> PathRebaser.withContext(inherited, directoryOf(it))).orElse(inherited),
        node.path(),
        own);
  }

  private static String directoryOf(ComposeSource file) {
    return LocalFilePath.of(file.path() + "/..").value();
  }

  private static LocalFilePath path(
      ComposeSource from, ComposeNode node, String directory, VariableValues values) {
    try {
      return LocalFilePath.of(PathRebaser.resolve(directory, from.interpolate(node, values)));
    } catch (InvalidValueException invalid) {
      throw from.reject(node, invalid.problem(), invalid.remedy());
    }
  }

  private String text(ComposeSource from, ComposeNode node, LocalFilePath path) {
    return reader
        .text(path)
        .orElseThrow(() ->
            from.reject(
                node, path.display() + " does not exist", "create it, or correct the path"));
  }

  private ComposeSource read(
      ComposeSource from, ComposeNode node, String directory, VariableValues values) {
    LocalFilePath path = path(from, node, directory, values);
    ComposeSource source = sources.get(path);
    if (source == null) {
      source = ComposeSource.parse(path, text(from, node, path)).requireValid();
      requireRoom(copies.tryAdd(source.tree()), from, node);
      sources.put(path, source);
    }
    return source;
  }

  private Mapping include(
      ComposeSource from, ComposeNode node, String base, VariableValues values, int depth) {
    List<ComposeSource> files =
        node.child("path").orElse(node).items().stream()
            .map(path -> read(from, path, base, values))
            .toList();
    files.forEach(file -> requireRoom(copies.tryAdd(file.tree()), from, node));
    if (files.isEmpty()) {
      throw from.reject(node, "path is missing", "add path: FILE");
    }
    if (depth == ExtendsResolver.MAX_CHAIN) {
      throw from.reject(
          node, "the files include each other in a cycle, or too deeply", "remove one include");
    }
    String directory =
        node.child("project_directory")
            .map(it -> path(from, it, base, values).value())
            .orElse(directoryOf(files.getFirst()));
    VariableValues own = VariableValues.NONE;
    for (ComposeNode envFile : node.itemsAt("env_file")) {
      LocalFilePath path = path(from, envFile, base, values);
      own =
          VariableValues.merge(
              counted(variables(path, text(from, envFile, path), values), from, envFile), own);
    }
    if (node.child("env_file").isEmpty()) {
      LocalFilePath path = LocalFilePath.of(directory + "/.env");
      own = counted(variables(path, reader.text(path).orElse(""), values), from, node);
    }
    Mapping included = load(files, directory, VariableValues.merge(values, own), depth + 1);
    SortedMap<VariableName, VariableValue> defaults = new TreeMap<>(own.byName());
    defaults.keySet().removeAll(values.byName().keySet());
    return rename(
        YamlTreeEdits.mapServices(
            included,
            (it, service) ->
                PathRebaser.withContext(
                    withExplicitVariables(it, service, defaults.keySet()), directory)),
        defaults,
        "_" + ContentHash.of(files.getFirst().path().value()).value().substring(0, 6));
  }

  /**
   * Turns an environment entry without a value into a use of its variable, which can be renamed.
   */
  private static Mapping withExplicitVariables(
      ComposeNode node, Mapping service, Set<VariableName> names) {
    Mapping result = service;
    for (VariableName name : names) {
      boolean isBare =
          node.descendant("environment", name.value())
                  .filter(it -> YamlValueDescriptions.isNull(it.tree()))
                  .isPresent()
              || node.itemsAt("environment").stream().anyMatch(it -> it.hasText(name.value()));
      if (isBare) {
        result =
            YamlTreeEdits.withSetting(
                YamlTreeEdits.withoutSetting(result, "environment", name.value()),
                "environment",
                name.value(),
                "${" + name + "}");
      }
    }
    return result;
  }

  private VariableValues counted(VariableValues values, ComposeSource from, ComposeNode node) {
    values
        .byName()
        .values()
        .forEach(value -> requireRoom(copies.tryAddValue(value.reveal().length()), from, node));
    return values;
  }

  private static VariableValues variables(
      LocalFilePath path, String text, VariableValues overrides) {
    return switch (EnvFileParser.parse(
        path.value(), text.getBytes(StandardCharsets.UTF_8), overrides)) {
      case EnvParseResult.Parsed(VariableValues values) -> values;
      case EnvParseResult.Invalid(var problems) -> throw new MergeException(problems);
    };
  }

  /** Two included projects can have different values for one variable. */
  private Mapping rename(
      Mapping document, SortedMap<VariableName, VariableValue> defaults, String suffix) {
    defaults.forEach((name, value) -> includedValues.put(new VariableName(name + suffix), value));
    Function<MatchResult, String> renamed =
        use ->
            Matcher.quoteReplacement(
                use.group()
                    + (use.group(2) != null && defaults.containsKey(new VariableName(use.group(2)))
                        ? suffix
                        : ""));
    return YamlTreeEdits.mapScalars(
        document,
        it ->
            new YamlNode.Scalar(
                it.position(), VARIABLE.matcher(it.text()).replaceAll(renamed), it.style()));
  }

  private static Mapping add(
      Mapping document, Mapping included, ComposeSource file, ComposeNode include) {
    Mapping result = withoutNulls(document);
    for (String section : SECTIONS) {
      Mapping before =
          YamlTreeEdits.child(result, section).orElse(YamlTreeEdits.empty(result.position()));
      Map<String, YamlNode.Entry> all = new LinkedHashMap<>(before.byKey());
      for (YamlNode.Entry entry :
          YamlTreeEdits.child(included, section).map(Mapping::entries).orElse(List.of())) {
        YamlNode.Entry old = all.put(entry.key(), entry);
        if (old != null && !print(old.value()).equals(print(entry.value()))) {
          throw file.reject(
              include,
              "the included file defines %s.%s too, with other settings"
                  .formatted(section, entry.key()),
              "rename one of them, or put the changes in an override file");
        }
      }
      if (!all.isEmpty()) {
        result = YamlTreeEdits.with(result, section, YamlTreeEdits.with(before, all));
      }
    }
    return result;
  }

  private static String print(YamlNode value) {
    return ComposePrinter.printSource(
        YamlTreeEdits.with(YamlTreeEdits.empty(value.position()), "value", value));
  }
}
