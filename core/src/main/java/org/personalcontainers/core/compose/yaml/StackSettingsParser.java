package org.personalcontainers.core.compose.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.interpolation.Interpolator;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.value.InvalidValueException;

/** Parses {@code x-settings}, the extension key that describes the variables of a compose file. */
final class StackSettingsParser {
  static final String KEY = "x-settings";

  /** Leaves room for the suffix of the hash variable. */
  private static final int MAX_PASSWORD_NAME_LENGTH = 200;

  private final Interpolator interpolator;
  private final ComposeDiagnostics diagnostics;
  private final Map<StackSetting, ComposeNode> settings = new LinkedHashMap<>();

  /**
   * Creates a parser for one file.
   *
   * @param interpolator interpolates the defaults and questions
   */
  StackSettingsParser(Interpolator interpolator, ComposeDiagnostics diagnostics) {
    this.interpolator = interpolator;
    this.diagnostics = diagnostics;
  }

  /** Returns the settings in file order. */
  List<StackSetting> settings() {
    return List.copyOf(settings.keySet());
  }

  void parse(YamlNode.Mapping document) {
    KeyPath path = KeyPath.ROOT.key(KEY);
    document
        .entry(KEY)
        .flatMap(entry ->
            new ComposeNormalizer(interpolator, diagnostics)
                .normalize(path, ComposeSchema.SETTINGS, entry.value()))
        .map(tree -> new ComposeNode(path, tree))
        .ifPresent(section ->
            section
                .entries()
                .forEach(entry -> parse(entry, section.child(entry.key()).orElseThrow())));
  }

  private void parse(Entry entry, ComposeNode node) {
    StackSetting.Kind kind =
        node.textAt("type").map(StackSettingsParser::kind).orElse(StackSetting.Kind.TEXT);
    String question = node.textAt("question").orElse("");
    name(entry, node)
        .map(name -> new StackSetting(name, kind, question, node.textAt("default"), when(node)))
        .filter(setting -> validate(setting, setting.defaultText(), node, "default"))
        .ifPresent(setting -> settings.put(setting, node));
  }

  private Optional<VariableName> when(ComposeNode node) {
    return node.child("when").flatMap(child -> diagnostics.parse(child, VariableName::new));
  }

  private static StackSetting.Kind kind(String keyword) {
    return StackSetting.Kind.valueOf(keyword.toUpperCase(Locale.ROOT));
  }

  private Optional<VariableName> name(Entry entry, ComposeNode node) {
    try {
      VariableName name = new VariableName(entry.key());
      if (node.child("type").filter(type -> type.hasText("password")).isPresent()) {
        checkPassword(name, node);
      }
      return Optional.of(name);
    } catch (InvalidValueException invalid) {
      diagnostics.reject(node.path(), entry.position(), invalid.problem(), invalid.remedy());
      return Optional.empty();
    }
  }

  private static void checkPassword(VariableName name, ComposeNode node) {
    if (node.child("default").isPresent() || name.value().length() > MAX_PASSWORD_NAME_LENGTH) {
      throw new InvalidValueException(
          "a password must have no default, and a name of at most %d characters"
              .formatted(MAX_PASSWORD_NAME_LENGTH),
          "remove the default; the cluster generates the value");
    }
  }

  private boolean validate(
      StackSetting setting, Optional<String> text, ComposeNode node, String label) {
    try {
      text.ifPresent(setting::parse);
      return true;
    } catch (InvalidValueException invalid) {
      String message = setting.isSecret() ? "invalid secret value" : invalid.problem();
      diagnostics.reject(node, label + ": " + message, invalid.remedy());
      return false;
    }
  }

  /** Normalizes the given values by setting type and adds the defaults for missing ones. */
  VariableValues applyTo(VariableValues provided) {
    SortedMap<VariableName, VariableValue> values = new TreeMap<>(provided.byName());
    settings.forEach((setting, node) -> {
      Optional<String> text = provided.find(setting.name()).map(VariableValue::reveal);
      if (validate(setting, text, node, setting.name().value())) {
        text.map(setting::parse)
            .or(setting::defaultValue)
            .ifPresent(value -> values.put(setting.name(), value));
      }
    });
    settings().stream()
        .filter(StackSetting::isPassword)
        .forEach(password -> addPlaceholders(password, values));
    return new VariableValues(values);
  }

  /** Lets a client validate the file. The manager sets the real values before it parses it. */
  private static void addPlaceholders(
      StackSetting password, SortedMap<VariableName, VariableValue> values) {
    VariableValue placeholder =
        new VariableValue.Secret(password.isApplicable(new VariableValues(values)) ? "***" : "");
    values.merge(
        password.name(), placeholder, (set, _) -> set.reveal().isEmpty() ? placeholder : set);
    values.putIfAbsent(password.hashName(), placeholder);
  }
}
