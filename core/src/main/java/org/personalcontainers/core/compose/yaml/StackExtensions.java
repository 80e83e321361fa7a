package org.personalcontainers.core.compose.yaml;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeErrorHints;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.MappingSchemaBuilder;
import org.personalcontainers.core.compose.document.ValueSchema;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.interpolation.DollarSignLocator;
import org.personalcontainers.core.compose.interpolation.Interpolator;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.image.RegistryCredential;
import org.personalcontainers.core.image.RegistryHost;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlTreeReader;

/**
 * Reads the top-level extension keys {@code x-notes}, {@code x-registry-login} and {@code
 * x-pre-pull}.
 */
public final class StackExtensions {
  /** Marks the services of a stack with {@code x-pre-pull: false}. */
  public static final String NO_PRE_PULL_LABEL = "org.personalcontainers.no-pre-pull";

  private static final String PRE_PULL = "x-pre-pull";
  private static final String NOTES = "x-notes";
  private static final String REGISTRY_LOGIN = "x-registry-login";
  private static final ValueSchema LOGIN_SCHEMA =
      MappingSchemaBuilder.of(ValueSchema.ScalarType.TEXT, "registry", "username", "password")
          .build();

  private StackExtensions() {}

  /** Returns the notes with secret values masked, or empty if the file has none. */
  public static Optional<String> notes(String text, VariableValues values) {
    return read(
        text,
        values,
        value ->
            value instanceof VariableValue.Secret && !value.reveal().isEmpty()
                ? new VariableValue.Plain("***")
                : value,
        (tree, normalizer, _) -> parseNotes(tree, normalizer));
  }

  /** Returns the login that the cluster has while the stack is deployed. Its ID is empty. */
  public static Optional<RegistryCredential> registryLogin(String text, VariableValues values) {
    return mentionsRegistryLogin(text)
        ? read(text, values, value -> value, StackExtensions::parseLogin)
        : Optional.empty();
  }

  /** Returns the top-level {@code name}, which is the default name of the stack. */
  public static Optional<String> projectName(String text, VariableValues values) {
    return read(
        text,
        values,
        value -> value,
        (tree, normalizer, _) ->
            normalize(tree, "name", ValueSchema.ScalarType.TEXT, normalizer)
                .flatMap(ComposeNode::text));
  }

  /** Returns the keys of {@code x-catalogue}. */
  public static SortedMap<String, String> listing(String text) {
    return ComposeLabels.of(
        new ComposeNode(KeyPath.ROOT, ComposeYaml.tree(text)).child("x-catalogue"));
  }

  public static boolean mentionsRegistryLogin(String text) {
    return text.contains(REGISTRY_LOGIN);
  }

  /**
   * Returns the normalized document with the label that {@code x-pre-pull} in the source asks for.
   */
  static Mapping withPrePull(Mapping document, Mapping tree, ComposeNormalizer normalizer) {
    return normalize(tree, PRE_PULL, ValueSchema.ScalarType.FLAG, normalizer)
            .filter(it -> it.hasText("false"))
            .isEmpty()
        ? document
        : YamlTreeEdits.mapServices(
            document,
            (_, service) ->
                YamlTreeEdits.update(
                    service,
                    "deploy",
                    deploy ->
                        YamlTreeEdits.withSetting(deploy, "labels", NO_PRE_PULL_LABEL, "true")));
  }

  public static void validate(
      Mapping tree, ComposeNormalizer normalizer, ComposeDiagnostics diagnostics) {
    parseNotes(tree, normalizer);
    parseLogin(tree, normalizer, diagnostics);
  }

  interface Parser<T> {
    Optional<T> parse(Mapping tree, ComposeNormalizer normalizer, ComposeDiagnostics diagnostics);
  }

  /** Errors are ignored, because {@link ComposeYaml#parse} has reported them. */
  public static <T> Optional<T> read(
      String text, VariableValues values, UnaryOperator<VariableValue> filter, Parser<T> parser) {
    ParseContext context = new ParseContext(ComposeErrorHints.COMPOSE, "", text);
    if (!(SanitizedSource.of(text, context) instanceof SanitizedSource.Lines(var lines))) {
      return Optional.empty();
    }
    ComposeDiagnostics diagnostics = new ComposeDiagnostics(context, context);
    Mapping tree = new YamlTreeReader(lines, context).read();
    VariableValues all = ComposeYaml.withDefaults(text, values);
    Interpolator interpolator =
        new Interpolator(name -> all.find(name).map(filter), new DollarSignLocator(lines), context);
    return parser.parse(tree, new ComposeNormalizer(interpolator, diagnostics), diagnostics);
  }

  private static Optional<String> parseNotes(Mapping tree, ComposeNormalizer normalizer) {
    return normalize(tree, NOTES, ValueSchema.ScalarType.TEXT, normalizer)
        .flatMap(ComposeNode::text)
        .map(notes -> notes.replaceAll("[\\p{Cc}&&[^\\n]]", " ").strip())
        .filter(notes -> !notes.isEmpty());
  }

  private static Optional<RegistryCredential> parseLogin(
      Mapping tree, ComposeNormalizer normalizer, ComposeDiagnostics diagnostics) {
    ComposeNode login = normalize(tree, REGISTRY_LOGIN, LOGIN_SCHEMA, normalizer).orElse(null);
    if (login == null) {
      return Optional.empty();
    }
    Optional<RegistryHost> registry =
        login
            .child("registry")
            .flatMap(ComposeNode::scalar)
            .flatMap(host -> diagnostics.parse(login.path(), host, RegistryHost::parse));
    Optional<String> username = login.textAt("username");
    Optional<String> password = login.textAt("password");
    if (registry.isPresent() && username.isPresent() && password.isPresent()) {
      return Optional.of(
          new RegistryCredential(registry.get(), username.get(), password.get(), ""));
    }
    if (Stream.of("registry", "username", "password")
        .anyMatch(
            key -> new ComposeNode(KeyPath.ROOT, tree).descendant(REGISTRY_LOGIN, key).isEmpty())) {
      diagnostics.reject(login, "a key is missing", "set registry, username and password");
    }
    return Optional.empty();
  }

  private static Optional<ComposeNode> normalize(
      Mapping tree, String key, ValueSchema schema, ComposeNormalizer normalizer) {
    KeyPath path = KeyPath.ROOT.key(key);
    return tree.entry(key)
        .flatMap(entry -> normalizer.normalize(path, schema, entry.value()))
        .map(value -> new ComposeNode(path, value));
  }
}
