package org.personalcontainers.core.compose;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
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
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.SortedCopies;

/**
 * The storage that the user has chosen for mounts with {@code --storage}.
 *
 * @param bySource by the path or volume as the file has it, or SERVICE:PATH for an anonymous volume
 */
public record StorageChoices(SortedMap<String, Choice> bySource) {
  private static final int MAX_CHOICES = 200;
  private static final Pattern SEPARATOR = Pattern.compile("(?<==[a-z]{1,8}),");

  /** Where the data of a mount goes. */
  public enum Choice {
    /** On the kind of storage that a relative bind mount or a named volume would get. */
    AUTO,
    BLOCK,
    SHARED,
    LOCAL,
    /** The mount stays as it is, and the user provides the same data on every node. */
    EXTERNAL;

    public Optional<StorageKind> kind() {
      return this == AUTO || this == EXTERNAL
          ? Optional.empty()
          : Optional.of(StorageKind.valueOf(name()));
    }

    public String keyword() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public StorageChoices {
    bySource = SortedCopies.copy(bySource);
    if (bySource.size() > MAX_CHOICES) {
      throw new InvalidValueException("too many storage choices", "give at most " + MAX_CHOICES);
    }
  }

  /** Throws {@link InvalidValueException} if the variable is invalid. */
  public static StorageChoices of(VariableValues values) {
    String text = values.find(VariableName.STORAGE).map(VariableValue::reveal).orElse("");
    SortedMap<String, Choice> choices = new TreeMap<>();
    for (String item : text.isBlank() ? new String[0] : SEPARATOR.split(text, -1)) {
      int separator = item.lastIndexOf('=');
      Choice choice =
          Stream.of(Choice.values())
              .filter(it -> separator > 0 && it.keyword().equals(item.substring(separator + 1)))
              .findFirst()
              .orElseThrow(() ->
                  new InvalidValueException(
                      "invalid storage " + InvalidValueException.quoted(item),
                      "use SOURCE=KIND, such as ./data=shared; the kinds are auto, block, shared, local and external"));
      choices.put(normalize(item.substring(0, separator).strip()), choice);
    }
    return new StorageChoices(choices);
  }

  /** Returns the same text for all spellings of a source. */
  public static String normalize(String source) {
    if (source.matches("(?s)[.~].*")) {
      return BindSourcePath.of(source).value();
    }
    int path = source.startsWith("/") ? 0 : source.indexOf(":/") + 1;
    return source.startsWith("/", path)
        ? source.substring(0, path)
            + "/"
            + BindSourcePath.of("." + source.substring(path)).value().replaceFirst("^\\.(/|$)", "")
        : source;
  }

  /**
   * Returns the relative bind mount that holds the data of a source, or empty for a named volume.
   */
  public static Optional<BindSourcePath> bindSource(String source) {
    if (source.startsWith("/")) {
      return Optional.of(BindSourcePath.of("./_root" + source));
    }
    return source.matches("(?s)[.~].*")
        ? Optional.of(BindSourcePath.of(source))
        : Optional.of(source)
            .filter(it -> it.contains(":/"))
            .map(it -> BindSourcePath.of("./_volumes/" + it.replaceFirst(":", "")));
  }

  public Optional<Choice> find(String source) {
    return InvalidValueException.ifValid(() -> normalize(source)).map(bySource::get);
  }

  public boolean isExternal(String source) {
    return find(source).equals(Optional.of(Choice.EXTERNAL));
  }

  /** Returns the kinds that were chosen for relative bind mounts, and for what has become one. */
  public SortedMap<BindSourcePath, StorageKind> bindKinds() {
    SortedMap<BindSourcePath, StorageKind> kinds = new TreeMap<>();
    bySource.forEach((source, choice) ->
        bindSource(source)
            .ifPresent(path -> choice.kind().ifPresent(kind -> kinds.put(path, kind))));
    return kinds;
  }

  /** Returns the absolute paths and anonymous volumes whose data is on the cluster's storage. */
  public SortedSet<String> relocated() {
    return bySource.keySet().stream()
        .filter(source -> (source.startsWith("/") || source.contains(":/")) && !isExternal(source))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Adds the other choices for the sources that have none. */
  public StorageChoices withDefaults(StorageChoices others) {
    SortedMap<String, Choice> all = new TreeMap<>(others.bySource);
    all.putAll(bySource);
    return new StorageChoices(all);
  }

  /** Returns the variable with these choices, or no variable if there are none. */
  public VariableValues toValues() {
    String text =
        bySource.entrySet().stream()
            .map(it -> it.getKey() + "=" + it.getValue().keyword())
            .collect(Collectors.joining(","));
    return text.isEmpty()
        ? VariableValues.NONE
        : VariableValues.plain(Map.of(VariableName.STORAGE.value(), text));
  }

  /** Returns the sources that a file, which was parsed with these choices, does not mount. */
  public List<String> unusedIn(ComposeFile file) {
    Set<String> mounted = new HashSet<>();
    for (ComposeService service : file.services().values()) {
      for (ServiceMount mount : service.resources().mounts()) {
        mounted.add(sourceOf(service.name(), mount));
      }
    }
    return bySource.keySet().stream()
        .filter(source -> !mounted.contains(source))
        // The file need not mention a volume that the image declares.
        .filter(source ->
            file.services().keySet().stream()
                .noneMatch(service -> isExternal(source) && source.startsWith(service + ":/")))
        .filter(
            source -> bindSource(source).filter(path -> mounted.contains(path.value())).isEmpty())
        .toList();
  }

  /** Returns the name by which the user refers to a mount. */
  public static String sourceOf(ServiceName service, ServiceMount mount) {
    return normalize(
        switch (mount) {
          case ServiceMount.HostBind(String source, _, _) -> source;
          case ServiceMount.LocalBind(var source, _, _) -> source.value();
          case ServiceMount.Volume(var key, String target, _) ->
              key.map(ResourceName::value).orElse(service + ":" + target);
          case ServiceMount.Ephemeral(_, _, String target, _) -> service + ":" + target;
        });
  }
}
