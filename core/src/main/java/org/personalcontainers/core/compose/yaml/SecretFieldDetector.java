package org.personalcontainers.core.compose.yaml;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.VariableName;
import org.personalcontainers.core.compose.VariableValue;
import org.personalcontainers.core.compose.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;

/** Decides which values of a rendered service a plan must not show. Not thread-safe. */
final class SecretFieldDetector {
  private static final String ENVIRONMENT = "environment.";

  /** A value of this length does not appear in another value by chance. */
  private static final int DISTINCTIVE_LENGTH = 8;

  /** Matches {@code user:password@host}, {@code token=abc} and {@code --password abc}. */
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          ":[^\\s@]{1,512}@|(" + VariableName.SECRET_WORDS + ")\\w{0,40}(=|\":|:? [^(])",
          Pattern.CASE_INSENSITIVE);

  /** Fields that are shown unless they contain a variable that is known to be secret. */
  private static final Pattern STRUCTURAL =
      Pattern.compile(
          "image|(ports|networks|configs)\\[.*|deploy\\.(?!labels).*"
              + "|deploy\\.labels\\.traefik\\..*\\.(rule|port|middlewares)");

  private final ComposeNode source;
  private final Map<VariableName, String> secrets = new HashMap<>();

  /** Variables that the file does not describe. They can come from an env file. */
  private final Map<VariableName, String> undeclared = new HashMap<>();

  private final Map<String, Set<String>> sectionWords = new HashMap<>();
  private final Map<ServiceName, Set<String>> writtenVariables = new HashMap<>();

  SecretFieldDetector(String text, VariableValues values) {
    source = new ComposeNode(KeyPath.ROOT, ComposeYaml.tree(text));
    values
        .byName()
        .forEach(
            (name, value) ->
                (value instanceof VariableValue.Secret || name.isLikelySecret()
                        ? secrets
                        : undeclared)
                    .put(name, value.reveal()));
    for (StackSetting setting : ComposeYaml.settings(text, values)) {
      undeclared.remove(setting.name());
      if (setting.isSecret() || setting.kind() == StackSetting.Kind.LOGIN) {
        values
            .find(setting.name())
            .or(setting::defaultValue)
            .ifPresent(value -> secrets.put(setting.name(), value.reveal()));
      }
    }
  }

  boolean isSecret(ServiceName service, String field, String value) {
    if (containsVariable(secrets, service, field, value)) {
      return true;
    }
    if (STRUCTURAL.matcher(field).matches()) {
      return false;
    }
    if (field.startsWith("volumes[")) {
      return CREDENTIAL.matcher(value).find();
    }
    return hasSecretName(field)
        || CREDENTIAL.matcher(value).find()
        || isFromEnvFile(service, field)
        || containsVariable(undeclared, service, field, value);
  }

  /** The swarm name of a secret contains the hash of its content. */
  private static boolean hasSecretName(String field) {
    boolean traefik = field.contains("labels.traefik.");
    return field.startsWith("secrets[")
        || field.endsWith("auth.users")
        || VariableName.looksSecret(traefik ? field.substring(field.lastIndexOf('.')) : field);
  }

  private boolean isFromEnvFile(ServiceName service, String field) {
    return field.startsWith(ENVIRONMENT)
        && !writtenVariables
            .computeIfAbsent(
                service,
                _ ->
                    ComposeLabels.of(source.descendant("services", service.value(), "environment"))
                        .keySet())
            .contains(field.substring(ENVIRONMENT.length()));
  }

  /** A short value counts only where the file uses the variable, so "1" hides no replica count. */
  private boolean containsVariable(
      Map<VariableName, String> variables, ServiceName service, String field, String value) {
    return variables.entrySet().stream()
        .filter(variable -> !variable.getValue().isEmpty() && value.contains(variable.getValue()))
        .anyMatch(
            variable ->
                variable.getValue().length() >= DISTINCTIVE_LENGTH
                    || words(service, field).contains(variable.getKey().value()));
  }

  /** Returns the words under the service's key that the field belongs to, before interpolation. */
  private Set<String> words(ServiceName service, String field) {
    String key = field.split("[.\\[]", 2)[0];
    return sectionWords.computeIfAbsent(
        service + " " + key,
        _ -> {
          Set<String> words = words(source.descendant("services", service.value(), key));
          words.addAll(words(source.child(key)));
          return words;
        });
  }

  private static Set<String> words(Optional<ComposeNode> node) {
    return node.stream()
        .map(ComposeNode::tree)
        .map(tree -> YamlTreeEdits.with(YamlTreeEdits.empty(tree.position()), "-", tree))
        .map(ComposePrinter::print)
        .flatMap(Pattern.compile("\\W+")::splitAsStream)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
