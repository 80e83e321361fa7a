package org.personalcontainers.core.compose.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ServiceFieldChange;
import org.personalcontainers.core.compose.ServiceFieldChange.Kind;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.KeyPath;
import org.personalcontainers.core.spec.tree.YamlNode;

/**
 * Compares the services of two rendered compose files field by field. The list and mapping syntax
 * of a key compare as equal, and the order of a list is ignored except in commands.
 */
public record ServiceFieldDiff(Version before, Version after) {
  private static final Set<String> ASSIGNMENTS =
      Set.of("environment", "labels", "deploy.labels", "sysctls");
  private static final Set<String> COMMANDS = Set.of("command", "entrypoint", "healthcheck.test");
  private static final Set<String> ATTACHMENTS =
      Set.of("ports", "volumes", "networks", "configs", "secrets");

  private static final String MAIN_FIELDS =
      "image|devices.*|x-lan-address|ports.*|environment.*|depends_on(.*condition)?|added\\..*|deploy\\.(replicas|resources.*|labels.*\\.(rule|server\\.port|schedule))";

  /** Labels that the cluster manages. */
  private static final Set<String> INTERNAL_FIELDS =
      Set.of(
          "deploy.labels." + ServiceHashLabel.NAME,
          "deploy.labels." + NamedVolumes.NODE_LABEL,
          "deploy.labels." + IpvsFallback.LABEL,
          "deploy.labels." + DatabaseEngine.LABEL,
          "labels." + RenderedServices.RESTART_LABEL);

  /** One version of a stack. */
  public static final class Version {
    private final ComposeNode document;
    private final SecretFieldDetector secrets;

    /**
     * Creates a version.
     *
     * @param source the file as the user wrote it, which shows where the values came from
     * @param values the variable values that the user supplied
     */
    public Version(RenderedServices rendered, String source, VariableValues values) {
      this.document = new ComposeNode(KeyPath.ROOT, rendered.file().document());
      this.secrets = new SecretFieldDetector(source, values);
    }
  }

  /** Returns the changes sorted by field, or none unless both versions have the service. */
  public List<ServiceFieldChange> of(ServiceName service) {
    SortedMap<String, List<String>> oldFields = fields(before.document, service);
    SortedMap<String, List<String>> newFields = fields(after.document, service);
    if (oldFields.isEmpty() || newFields.isEmpty()) {
      return List.of();
    }
    SortedSet<String> names = new TreeSet<>(oldFields.keySet());
    names.addAll(newFields.keySet());
    names.removeAll(INTERNAL_FIELDS);
    List<ServiceFieldChange> changes = new ArrayList<>();
    for (String name : names) {
      List<String> oldValues = oldFields.getOrDefault(name, List.of());
      List<String> newValues = newFields.getOrDefault(name, List.of());
      List<String> removed = difference(oldValues, newValues);
      List<String> added = difference(newValues, oldValues);
      for (int i = 0; i < Math.max(removed.size(), added.size()); i++) {
        changes.add(change(service, name, item(removed, i), item(added, i)));
      }
    }
    return changes;
  }

  /** Returns the main settings of a new service. */
  public static List<ServiceFieldChange> ofNew(Version version, ServiceName service) {
    ServiceFieldDiff diff = new ServiceFieldDiff(version, version);
    return fields(version.document, service).entrySet().stream()
        .filter(field -> field.getKey().matches(MAIN_FIELDS))
        .map(field ->
            diff.change(service, field.getKey(), Optional.empty(), item(field.getValue(), 0)))
        .toList();
  }

  private static List<String> difference(List<String> values, List<String> others) {
    Set<String> excluded = Set.copyOf(others);
    return values.stream().filter(value -> !excluded.contains(value)).toList();
  }

  private static Optional<String> item(List<String> values, int index) {
    return index < values.size() ? Optional.of(values.get(index)) : Optional.empty();
  }

  private ServiceFieldChange change(
      ServiceName service, String field, Optional<String> oldValue, Optional<String> newValue) {
    Kind kind = oldValue.isEmpty() ? Kind.ADD : newValue.isEmpty() ? Kind.REMOVE : Kind.CHANGE;
    boolean masked =
        oldValue.filter(value -> before.secrets.isSecret(service, field, value)).isPresent()
            || newValue.filter(value -> after.secrets.isSecret(service, field, value)).isPresent();
    return masked
        ? new ServiceFieldChange(field, kind, Optional.empty(), Optional.empty(), true)
        : new ServiceFieldChange(field, kind, oldValue, newValue, false);
  }

  /** Returns the values of each field. Only a list has several values. */
  private static SortedMap<String, List<String>> fields(ComposeNode document, ServiceName service) {
    SortedMap<String, List<String>> fields = new TreeMap<>();
    document
        .descendant("services", service.value())
        .ifPresent(node -> {
          children(node).forEach(child -> collect(document, key(child), child, fields));
          // Our default order depends on the mounts, so it can disappear as a side effect.
          fields.putIfAbsent("deploy.update_config.order", List.of("stop-first"));
          describeDatabaseDefaults(node, fields);
        });
    return fields;
  }

  /** Says what the cluster has added to a database, instead of showing its scripts. */
  private static void describeDatabaseDefaults(
      ComposeNode service, SortedMap<String, List<String>> fields) {
    if (fields.containsKey("deploy.labels." + DatabaseEngine.LABEL)) {
      fields.keySet().removeAll(Set.of("healthcheck.test", "healthcheck.start_period"));
      add(
          fields,
          "added.healthcheck",
          "waits until it accepts connections; replaces the check of the image");
      service.itemsAt("healthcheck", "test").stream()
          .skip(DatabaseDefaults.CHECK_WORDS)
          .map(ServiceFieldDiff::inline)
          .reduce((first, second) -> first + " " + second)
          .ifPresent(own -> add(fields, "healthcheck.test", own));
    }
    if (fields.remove("configs[" + DatabaseDefaults.WRAPPER + "]") != null) {
      add(fields, "added.initdb", "one sync of the file system instead of one for each file");
      add(
          fields,
          "added.recovery_init_sync_method",
          "syncfs, unless you set it (version 14 and later)");
    }
  }

  private static void collect(
      ComposeNode document, String field, ComposeNode node, SortedMap<String, List<String>> out) {
    if (ASSIGNMENTS.contains(field)) {
      ComposeLabels.of(Optional.of(node))
          .forEach((name, value) -> add(out, field + "." + name, value));
    } else if (COMMANDS.contains(field)) {
      add(out, field, inline(node));
    } else if (ATTACHMENTS.contains(field)) {
      Stream.concat(node.items().stream(), children(node))
          .forEach(item -> collectAttachment(document, field, item, out));
    } else {
      node.items().forEach(item -> add(out, field, inline(item)));
      children(node).forEach(child -> collect(document, field + "." + key(child), child, out));
    }
  }

  /**
   * Identifies a port or mount by its target, and anything else by its name. The value includes the
   * top-level definition, whose changes also update the service.
   */
  private static void collectAttachment(
      ComposeNode document, String section, ComposeNode item, SortedMap<String, List<String>> out) {
    boolean networkMapping = section.equals("networks") && item.scalar().isEmpty();
    String text = networkMapping ? (key(item) + " " + inline(item)).strip() : inline(item);
    List<String> parts = List.of(text.split(":", -1));
    String source = networkMapping ? key(item) : item.textAt("source").orElse(parts.getFirst());
    String id =
        switch (section) {
          case "ports" -> item.textAt("target").orElse(parts.getLast()).replaceFirst("/.*", "");
          case "volumes" -> item.textAt("target").orElse(parts.get(Math.min(1, parts.size() - 1)));
          default -> source;
        };
    String definition =
        document.descendant(section, source).stream()
            .flatMap(ServiceFieldDiff::children)
            .filter(child -> !key(child).equals("external"))
            .map(child -> key(child) + "=" + inline(child))
            .collect(Collectors.joining(" "));
    add(
        out,
        section + "[" + id + "]",
        definition.isEmpty() ? text : text + " (" + definition + ")");
  }

  private static void add(SortedMap<String, List<String>> fields, String field, String value) {
    fields.computeIfAbsent(field, _ -> new ArrayList<>()).add(value);
  }

  /** Nothing is quoted or escaped, so that secret values can be found in the result. */
  private static String inline(ComposeNode node) {
    Stream<String> parts =
        node.tree() instanceof YamlNode.Sequence
            ? node.items().stream().map(ServiceFieldDiff::inline)
            : children(node).map(child -> key(child) + "=" + inline(child));
    return node.text().orElseGet(() -> parts.collect(Collectors.joining(" ")));
  }

  private static Stream<ComposeNode> children(ComposeNode node) {
    return node.entries().stream().flatMap(entry -> node.child(entry.key()).stream());
  }

  private static String key(ComposeNode child) {
    return child.path().last();
  }

  /** Decides which values of a rendered service a plan must not show. Not thread-safe. */
  private static final class SecretFieldDetector {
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
            "image|added\\..*|depends_on.*|(ports|networks|configs)\\[.*|deploy\\.(?!labels).*"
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
          .forEach((name, value) ->
              (value instanceof VariableValue.Secret || name.isLikelySecret()
                      ? secrets
                      : undeclared)
                  .put(name, value.reveal()));
      undeclared.keySet().removeIf(name -> name.value().matches("(.*_)?(DOMAIN|HOSTNAME)|TZ"));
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
                      ComposeLabels.of(
                              source.descendant("services", service.value(), "environment"))
                          .keySet())
              .contains(field.substring(ENVIRONMENT.length()));
    }

    /**
     * A short value counts only where the file uses the variable, so "1" hides no replica count.
     * The same holds for an image, which can have the name of a weak password.
     */
    private boolean containsVariable(
        Map<VariableName, String> variables, ServiceName service, String field, String value) {
      return variables.entrySet().stream()
          .filter(variable -> !variable.getValue().isEmpty() && value.contains(variable.getValue()))
          .anyMatch(variable ->
              (variable.getValue().length() >= DISTINCTIVE_LENGTH && !field.equals("image"))
                  || words(service, field).contains(variable.getKey().value()));
    }

    /**
     * Returns the words under the service's key that the field belongs to, before interpolation.
     */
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
}
