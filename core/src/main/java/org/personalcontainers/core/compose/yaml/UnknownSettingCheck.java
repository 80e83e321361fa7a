package org.personalcontainers.core.compose.yaml;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.document.ComposeErrorHints;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.StackSpec;
import org.personalcontainers.core.spec.tree.FileProblem;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.ParseContext;
import org.personalcontainers.core.spec.tree.SanitizedSource;
import org.personalcontainers.core.spec.tree.YamlTreeReader;
import org.personalcontainers.core.value.SettingName;
import org.personalcontainers.core.value.SpellingSuggester;

/** Finds settings in cluster.yml that the catalogue stack does not have. They are usually typos. */
public final class UnknownSettingCheck {
  private UnknownSettingCheck() {}

  /**
   * Returns one problem per unknown setting.
   *
   * @param yaml a valid cluster.yml
   * @param stacks the stacks to check
   */
  public static List<FileProblem> find(String yaml, Collection<StackSpec> stacks) {
    ParseContext context = new ParseContext(ComposeErrorHints.COMPOSE, "cluster.yml", yaml);
    if (SanitizedSource.of(yaml, context) instanceof SanitizedSource.Lines(var lines)) {
      context.indexPositions(new YamlTreeReader(lines, context).read());
    }
    stacks.forEach(stack -> check(stack, context));
    return context.problems();
  }

  private static void check(StackSpec stack, ParseContext context) {
    StackCatalogue.find(stack.name().value())
        .map(file ->
            ComposeYaml.settings(new String(file, StandardCharsets.UTF_8), VariableValues.NONE))
        .ifPresent(settings -> check(stack, settings, context));
  }

  private static void check(StackSpec stack, List<StackSetting> settings, ParseContext context) {
    List<String> known =
        settings.stream().map(setting -> setting.name().value().toLowerCase(Locale.ROOT)).toList();
    KeyPath path = KeyPath.ROOT.key("stacks").key(stack.name().value()).key("set");
    for (SettingName setting : stack.settings().keySet()) {
      String normalized = setting.value().replace('-', '_');
      if (!known.contains(normalized)) {
        context.add(
            path.key(setting.value()),
            "unknown setting for stack " + stack.name(),
            context
                .suggest(normalized, known)
                .map(SpellingSuggester::didYouMean)
                .orElse("valid settings: " + String.join(", ", known)));
      }
    }
  }
}
