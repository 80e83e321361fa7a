package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.MappingSchemaBuilder;
import org.personalcontainers.core.compose.document.ValueSchema;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.InvalidValueException;

/**
 * Implements the {@code build} key. The client builds each image, and passes its name as a
 * variable.
 */
public final class ServiceBuilds {
  public static final String VARIABLE_PREFIX = "PCCTL_IMAGE_";
  private static final String KEY = "build";
  private static final ValueSchema SCHEMA =
      new ValueSchema.AnyOf(
          List.of(
              ValueSchema.ScalarType.TEXT,
              MappingSchemaBuilder.of(
                      ValueSchema.ScalarType.TEXT, "context", "dockerfile", "target", "network")
                  .and(ComposeSchema.LABELS, "args", "labels")
                  .build()));

  private ServiceBuilds() {}

  /**
   * How to build the image of a service.
   *
   * @param dockerfile relative to the context
   * @param options further options of docker build
   */
  public record Build(String service, String context, String dockerfile, List<String> options) {
    public VariableName variable() {
      return ServiceBuilds.variable(service);
    }
  }

  /** Different services have different variables. */
  private static VariableName variable(String service) {
    return new VariableName(
        VARIABLE_PREFIX + service.replace("_", "_0").replace("-", "_1").replace(".", "_2"));
  }

  /** Ignores errors. {@link ComposeYaml#parse} reports them if the service's variable is set. */
  public static List<Build> of(String text, VariableValues values) {
    return StackExtensions.read(
            text,
            values,
            value -> value,
            (tree, normalizer, diagnostics) ->
                Optional.of(
                    new ComposeNode(KeyPath.ROOT, new ExtendsResolver(diagnostics, tree).resolve())
                        .children("services").stream()
                            .filter(ServiceBuilds::hasBuild)
                            .map(service -> parse(service, normalizer))
                            .toList()))
        .orElse(List.of());
  }

  private static boolean hasBuild(ComposeNode service) {
    return service.child(KEY).isPresent()
        && InvalidValueException.ifValid(() -> variable(service.path().last())).isPresent();
  }

  private static Build parse(ComposeNode service, ComposeNormalizer normalizer) {
    ComposeNode raw = service.child(KEY).orElseThrow();
    ComposeNode build =
        new ComposeNode(
            raw.path(), normalizer.normalize(raw.path(), SCHEMA, raw.tree()).orElse(raw.tree()));
    Function<String, Optional<String>> text = key -> build.textAt(key);
    List<String> options = new ArrayList<>();
    List.of("target", "network")
        .forEach(key -> text.apply(key).ifPresent(value -> options.add("--" + key + "=" + value)));
    ComposeLabels.of(build.child("args"))
        .forEach((name, value) ->
            options.add("--build-arg=" + name + (value.isEmpty() ? "" : "=" + value)));
    ComposeLabels.of(build.child("labels"))
        .forEach((name, value) -> options.add("--label=" + name + "=" + value));
    return new Build(
        service.path().last(),
        build.text().or(() -> text.apply("context")).orElse("."),
        text.apply("dockerfile").orElse("Dockerfile"),
        options);
  }

  /** Replaces the key with the image that was built. */
  public static YamlNode.Mapping apply(
      YamlNode.Mapping tree,
      ComposeNormalizer normalizer,
      ComposeDiagnostics diagnostics,
      VariableValues values) {
    YamlNode.Mapping result = tree;
    for (ComposeNode node : new ComposeNode(KeyPath.ROOT, tree).children("services")) {
      String name = node.path().last();
      Optional<VariableValue> image =
          hasBuild(node) ? values.find(variable(name)) : Optional.empty();
      if (image.isPresent()) {
        parse(node, normalizer);
        diagnostics.warnAtKey(
            node,
            "image",
            "the service runs the image that was built, not this one",
            "to pull it instead, remove build");
        result =
            YamlTreeEdits.updateService(
                result,
                name,
                service ->
                    YamlTreeEdits.with(
                        YamlTreeEdits.without(service, KEY),
                        "image",
                        YamlTreeEdits.text(
                            service.position(), image.get().reveal().replace("$", ""))));
      }
    }
    return result;
  }
}
