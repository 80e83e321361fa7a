package org.personalcontainers.core.compose.yaml;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeErrorHints;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.interpolation.DollarSignLocator;
import org.personalcontainers.core.compose.interpolation.Interpolator;
import org.personalcontainers.core.compose.rendered.RenderResult;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.validation.ComposeLimits;
import org.personalcontainers.core.compose.validation.ControlCharacterCheck;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.DecodedText;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.spec.tree.SourcePosition;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Mapping;
import org.personalcontainers.core.spec.tree.YamlTreeReader;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.core.value.StackName;

/**
 * Parses compose files and renders them for Docker. The methods do no I/O and never block or throw.
 */
public final class ComposeYaml {
  private ComposeYaml() {}

  /**
   * Parses decoded text.
   *
   * @param file the file name for error messages
   */
  public static ComposeParseResult parse(String file, String text, VariableValues values) {
    return parse(file, text, values, true);
  }

  /** Parses the text of a stored revision. It ignores what only a later version rejects. */
  public static ComposeParseResult parseStored(String file, String text, VariableValues values) {
    return parse(file, text, values, false);
  }

  private static ComposeParseResult parse(
      String file, String text, VariableValues values, boolean isNew) {
    ParseContext problems = new ParseContext(ComposeErrorHints.COMPOSE, file, text);
    return switch (SanitizedSource.of(text, problems)) {
      case SanitizedSource.Invalid() -> new ComposeParseResult.Invalid(problems.problems());
      case SanitizedSource.Lines(var lines) ->
          parse(
              lines,
              new ComposeDiagnostics(
                  problems, new ParseContext(ComposeErrorHints.COMPOSE, file, text), isNew),
              values);
    };
  }

  /** Parses the bytes of a file, which must be UTF-8. */
  public static ComposeParseResult parse(String file, byte[] bytes, VariableValues values) {
    return switch (DecodedText.of(bytes)) {
      case DecodedText.Text(String text) -> parse(file, text, values);
      case DecodedText.InvalidEncoding undecodable ->
          new ComposeParseResult.Invalid(List.of(undecodable.problem(file)));
    };
  }

  private static ComposeParseResult parse(
      List<String> lines, ComposeDiagnostics diagnostics, VariableValues values) {
    ParseContext problems = diagnostics.problems();
    Mapping tree = new YamlTreeReader(lines, problems).read();
    StackSettingsParser settings = settings(lines, tree, values, diagnostics);
    VariableValues all = settings.applyTo(values);
    Interpolator interpolator = new Interpolator(all::find, new DollarSignLocator(lines), problems);
    interpolator.allowUnset(settings.settings(), diagnostics.notices());
    ComposeNormalizer normalizer = new ComposeNormalizer(interpolator, diagnostics);
    Mapping enabled =
        new ProfileFilter(normalizer, diagnostics, all)
            .apply(new ExtendsResolver(diagnostics, tree).resolve());
    Optional<YamlNode> normalized =
        normalizer.normalize(
            KeyPath.ROOT,
            ComposeSchema.DOCUMENT,
            ServiceBuilds.apply(enabled, normalizer, diagnostics, all));
    Mapping document = normalized.orElse(enabled) instanceof Mapping mapping ? mapping : enabled;
    if (!ComposeLimits.check(document, diagnostics)) {
      return new ComposeParseResult.Invalid(problems.problems());
    }
    Mapping shared = SharedNetworks.normalize(OnlyIfFilter.apply(document), diagnostics);
    Mapping routed =
        new HostNameKeyTranslator(normalizer, diagnostics, tree)
            .translate(ImportedImages.apply(shared, all), all);
    Mapping chosen =
        MountTranslator.apply(
            NetworkAttachments.addRequested(
                DomainRoutes.apply(routed, all, diagnostics), all, diagnostics),
            all,
            diagnostics);
    Mapping translated =
        StackExtensions.withPrePull(translate(chosen, diagnostics), tree, normalizer);
    boolean isolated =
        new ComposeNode(KeyPath.ROOT, tree)
            .child(StackIsolation.KEY)
            .filter(it -> it.hasText("true"))
            .isPresent();
    ControlCharacterCheck.check(new ComposeNode(KeyPath.ROOT, translated), diagnostics);
    ComposeFile file =
        new ComposeDocumentParser(interpolator, diagnostics)
            .parse(isolated ? StackIsolation.apply(translated) : translated, all);
    ServiceDependencies.check(file, diagnostics);
    StackExtensions.validate(tree, normalizer, diagnostics);
    interpolator.reportMissing(all.byName().keySet());
    return problems.isEmpty()
        ? new ComposeParseResult.Parsed(file, diagnostics.warnings())
        : new ComposeParseResult.Invalid(problems.problems());
  }

  /** Returns empty if an older version rendered a file that no longer parses. */
  public static Optional<ComposeFile> parse(RenderedStack stack) {
    return parseStored("stack", stack.compose(), VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(var file, _)
        ? Optional.of(file)
        : Optional.empty();
  }

  /** Returns no services if the file no longer parses. */
  public static Stream<ComposeService> services(RenderedStack stack) {
    return parse(stack).stream().flatMap(file -> file.services().values().stream());
  }

  /** Replaces the keys that only docker compose understands with their swarm equivalents. */
  private static Mapping translate(Mapping document, ComposeDiagnostics diagnostics) {
    Mapping networked = new NetworkKeyTranslator(diagnostics, document).translate();
    Mapping moved =
        SharedNetworks.moveRoutes(
            new ServiceKeyTranslator(diagnostics).translate(networked), diagnostics);
    return new TmpfsConverter(diagnostics).convert(HostAccessKeys.normalize(moved, diagnostics));
  }

  private static StackSettingsParser settings(
      List<String> lines, Mapping tree, VariableValues values, ComposeDiagnostics diagnostics) {
    Interpolator interpolator =
        new Interpolator(values::find, new DollarSignLocator(lines), diagnostics.problems());
    StackSettingsParser parser = new StackSettingsParser(interpolator, diagnostics);
    parser.parse(tree);
    interpolator.reportMissing(values.byName().keySet());
    return parser;
  }

  /**
   * Returns the settings that the file describes. Errors are ignored here; {@link #parse} reports
   * them.
   */
  public static List<StackSetting> settings(String text, VariableValues values) {
    ParseContext context = new ParseContext(ComposeErrorHints.COMPOSE, "", text);
    return switch (SanitizedSource.of(text, context)) {
      case SanitizedSource.Invalid() -> List.of();
      case SanitizedSource.Lines(var lines) -> {
        Mapping tree = new YamlTreeReader(lines, context).read();
        yield settings(lines, tree, values, new ComposeDiagnostics(context, context)).settings();
      }
    };
  }

  /** Returns the values as {@link #parse} uses them, with the defaults of the file's settings. */
  public static VariableValues withDefaults(String text, VariableValues values) {
    ParseContext context = new ParseContext(ComposeErrorHints.COMPOSE, "", text);
    return SanitizedSource.of(text, context) instanceof SanitizedSource.Lines(var lines)
        ? settings(
                lines,
                new YamlTreeReader(lines, context).read(),
                values,
                new ComposeDiagnostics(context, context))
            .applyTo(values)
        : values;
  }

  /** Returns the file as it was written, without interpolation. Errors are ignored. */
  public static YamlNode tree(String text) {
    ParseContext context = new ParseContext(ComposeErrorHints.COMPOSE, "", text);
    return switch (SanitizedSource.of(text, context)) {
      case SanitizedSource.Invalid() -> new YamlNode.Invalid(new SourcePosition(1, 1));
      case SanitizedSource.Lines(var lines) -> new YamlTreeReader(lines, context).read();
    };
  }

  /** Prints a rendered file with the images of some services replaced. */
  public static String withImages(ComposeFile rendered, Map<ServiceName, String> images) {
    return editServices(
        rendered,
        images,
        (service, image) ->
            YamlTreeEdits.with(service, "image", YamlTreeEdits.text(service.position(), image)));
  }

  /** Prints a rendered file with a service label set on some services. */
  public static String withDeployLabel(
      ComposeFile rendered, String name, Map<ServiceName, String> values) {
    return editServices(
        rendered,
        values,
        (service, value) ->
            YamlTreeEdits.update(
                service,
                "deploy",
                deploy ->
                    YamlTreeEdits.withSetting(
                        YamlTreeEdits.withoutSetting(deploy, "labels", name),
                        "labels",
                        name,
                        value)));
  }

  /** Prints a rendered file with a placement constraint added to some services. */
  public static String withConstraints(ComposeFile rendered, Map<ServiceName, String> constraints) {
    return editServices(
        rendered,
        constraints,
        (service, constraint) ->
            YamlTreeEdits.update(service, "deploy", deploy -> addConstraint(deploy, constraint)));
  }

  /** Like {@link #withConstraints}, for any number of constraints. */
  public static String withAllConstraints(
      ComposeFile rendered, Map<ServiceName, List<String>> constraints) {
    return editServices(
        rendered,
        constraints,
        (service, added) ->
            YamlTreeEdits.update(
                service,
                "deploy",
                deploy -> {
                  Mapping result = deploy;
                  for (String constraint : added) {
                    result = addConstraint(result, constraint);
                  }
                  return result;
                }));
  }

  static Mapping addConstraint(Mapping deploy, String constraint) {
    return YamlTreeEdits.update(
        deploy,
        "placement",
        placement -> YamlTreeEdits.withItem(placement, "constraints", constraint));
  }

  /** Returns whether the tasks of a service in a rendered file cannot all run on one node. */
  public static boolean needsSeveralNodes(ComposeFile rendered, ComposeService service) {
    Mapping document = rendered.document();
    return ServiceDefaults.needsSeveralNodes(
        YamlTreeEdits.child(document, "services")
            .flatMap(services -> YamlTreeEdits.child(services, service.name().value()))
            .flatMap(found -> YamlTreeEdits.child(found, "deploy"))
            .orElse(YamlTreeEdits.empty(document.position())),
        service);
  }

  private static <T> String editServices(
      ComposeFile rendered, Map<ServiceName, T> arguments, BiFunction<Mapping, T, Mapping> change) {
    return ComposePrinter.print(
        YamlTreeEdits.update(
            rendered.document(),
            "services",
            services -> {
              Mapping changed = services;
              for (Map.Entry<ServiceName, T> argument : arguments.entrySet()) {
                changed =
                    YamlTreeEdits.update(
                        changed,
                        argument.getKey().value(),
                        service -> change.apply(service, argument.getValue()));
              }
              return changed;
            }));
  }

  /**
   * Prints a rendered file for Docker, without the given services and the keys that swarm ignores.
   * Top-level definitions are retained.
   */
  public static String withoutServices(ComposeFile rendered, Set<ServiceName> services) {
    ComposeNode root = ComposeNode.root(rendered);
    Mapping document =
        YamlTreeEdits.mapServices(
            rendered.document(),
            (node, service) ->
                SharedNetworks.forDocker(
                    root,
                    node,
                    HostAccessKeys.forDocker(
                        node, YamlTreeEdits.without(service, ServiceDependencies.KEY))));
    return ComposePrinter.print(
        YamlTreeEdits.update(
            root.children("services").stream().anyMatch(SharedNetworks::joins)
                ? YamlTreeEdits.update(document, "networks", NetworkKeyTranslator::withHostNetwork)
                : document,
            "services",
            all -> {
              Mapping rest = all;
              for (ServiceName service : services) {
                rest = YamlTreeEdits.without(rest, service.value());
              }
              return rest;
            }));
  }

  /** Prints a rendered file with an MTU on those of its own overlay networks that have none. */
  public static String withMtu(ComposeFile rendered, int mtu) {
    return ComposePrinter.print(StackNetworks.withMtu(rendered, mtu));
  }

  /** Returns the definitions of the networks that swarm creates for the stack, by swarm name. */
  public static SortedMap<String, String> networks(ComposeFile file, StackName stack) {
    return StackNetworks.of(file, stack);
  }

  /**
   * Renders the input for {@code docker stack deploy -c -}. Configs and secrets are named by
   * content hash and must be created in the swarm first.
   *
   * @param files the uploaded local files
   */
  public static RenderResult render(
      ComposeFile file, StackName stack, Map<LocalFilePath, byte[]> files) {
    return render(file, stack, files, Set.of());
  }

  /**
   * Renders a stack that can reference cluster secrets.
   *
   * @param clusterSecrets the names of the cluster secrets; their values are resolved later
   */
  public static RenderResult render(
      ComposeFile file,
      StackName stack,
      Map<LocalFilePath, byte[]> files,
      Set<SecretName> clusterSecrets) {
    return new ComposeRenderer(stack, files, clusterSecrets, file.values())
        .render(
            DatabaseDefaults.apply(file.with(SharedNetworks.render(file, stack), file.services())));
  }

  /** Drops NET_RAW in the file itself, because older agents do not drop it by default. */
  public static ComposeFile withoutRawSockets(ComposeFile file) {
    return file.with(
        YamlTreeEdits.mapServices(
            file.document(),
            (_, service) -> YamlTreeEdits.withItem(service, "cap_drop", "NET_RAW")),
        file.services());
  }
}
