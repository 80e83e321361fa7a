package org.personalcontainers.manager.workload.deploy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.Catalogue;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.StackSetting;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.StackExtensions;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * The settings of a catalogue stack in this cluster.
 *
 * @param files empty for a built-in stack, whose files {@link RequestFiles} reads
 */
public record CatalogueStack(
    ApiContext context,
    StackName name,
    String text,
    String readme,
    SortedMap<LocalFilePath, String> files) {
  public static Catalogue list(ApiContext context) {
    return new Catalogue(
        Stream.concat(StackCatalogue.names().stream(), new AddedCatalogue(context).names())
            .distinct()
            .sorted()
            .map(name -> of(context, new StackName(name)).entry())
            .toList());
  }

  public static CatalogueStack of(ApiContext context, StackName name) {
    Optional<byte[]> builtIn = StackCatalogue.find(name.value());
    if (builtIn.isPresent()) {
      return new CatalogueStack(
          context,
          name,
          new String(builtIn.get(), StandardCharsets.UTF_8),
          StackCatalogue.readme(name.value()),
          new TreeMap<>());
    }
    Catalogue.Directory added = new AddedCatalogue(context).require(name);
    return new CatalogueStack(
        context,
        name,
        added.text(Catalogue.Directory.COMPOSE),
        added.text(Catalogue.Directory.README),
        added.files());
  }

  private Catalogue.Entry entry() {
    Optional<StackRevision> current = current();
    return new Catalogue.Entry(
        name,
        StackCatalogue.description(name.value(), readme),
        current.isPresent(),
        Catalogue.Listing.of(name.value(), StackExtensions.listing(text)),
        current.filter(it -> it.file().equals(name.value()) && !it.text().equals(text)).isPresent(),
        !files.isEmpty());
  }

  public Catalogue.Form form() {
    VariableValues known = knownValues();
    SortedMap<VariableName, VariableValue> visible = new TreeMap<>(known.byName());
    visible.values().removeIf(StackHistoryView::isSecret);
    return new Catalogue.Form(
        name,
        StackCatalogue.description(name.value(), readme),
        readme,
        ComposeYaml.settings(text, new VariableValues(visible)).stream()
            .map(setting -> describe(setting, known.find(setting.name())))
            .toList(),
        StackCatalogue.INGRESS_STACKS.contains(name)
            && context.state().spec().ingress().email().isEmpty());
  }

  private Catalogue.Setting describe(StackSetting setting, Optional<VariableValue> known) {
    boolean hidden =
        setting.isSecret()
            || setting.kind() == StackSetting.Kind.LOGIN
            || known.filter(StackHistoryView::isSecret).isPresent();
    Optional<String> value = known.or(setting::defaultValue).map(VariableValue::reveal);
    return new Catalogue.Setting(
        setting.name(),
        setting.kind(),
        setting.question(),
        value
            .filter(_ -> !hidden)
            .map(found -> normalize(setting, found))
            .or(() ->
                setting
                    .proposal(name, context.state().spec().ingress().domain())
                    .map(DomainName::value)),
        value.isEmpty() && !setting.isPassword(),
        setting.isPrompted(),
        hidden && known.filter(found -> !found.reveal().isEmpty()).isPresent(),
        specValues().find(setting.name()).isPresent(),
        setting.when());
  }

  /** A value from cluster.yml can be invalid. The deployment reports that. */
  private static String normalize(StackSetting setting, String value) {
    try {
      return setting.parse(value).reveal();
    } catch (InvalidValueException invalid) {
      return value;
    }
  }

  private VariableValues specValues() {
    return SpecStackSettings.of(context.state().spec(), name).values();
  }

  private Optional<StackRevision> current() {
    return new StackStateLookup(context, name).currentRevision();
  }

  /** Returns what a deployment uses for the settings that the request omits. */
  private VariableValues knownValues() {
    return VariableValues.merge(
        specValues(),
        current().map(StackRevision::settingValues).orElse(VariableValues.NONE),
        VariableValues.builtIn(name),
        SpecStackSettings.defaults(context.state().spec(), name));
  }

  public PreparedDeployment prepare(Map<String, String> texts) {
    VariableValues known = knownValues();
    List<StackSetting> settings = ComposeYaml.settings(text, known);
    List<String> names = settings.stream().map(setting -> setting.name().value()).toList();
    VariableValues given = FormValues.parse(texts, settings, known);
    for (String key : texts.keySet()) {
      if (!names.contains(key)) {
        throw ApiException.unprocessable(
            "values." + key + ": unknown setting", "use one of: " + String.join(", ", names));
      }
    }
    VariableValues all = VariableValues.merge(given, known);
    for (StackSetting setting : settings) {
      if (setting.defaultText().isEmpty()
          && !setting.isPassword()
          && setting.isApplicable(all)
          && all.find(setting.name()).filter(value -> !value.reveal().isEmpty()).isEmpty()) {
        throw ApiException.unprocessable(
            "values." + setting.name() + ": a value is required",
            "use " + setting.kind().expected());
      }
    }
    return new PreparedDeployment(
        new DeployStackRequest(
            name.value(),
            text,
            given.byName(),
            files,
            Optional.of(emptyDirectories(all)),
            Optional.of(DeployStackRequest.Compression.GZIP),
            Optional.empty()),
        Optional.empty(),
        current().filter(last -> !last.text().equals(text)).stream()
            .map(last ->
                "the built-in compose file replaces the different one of revision " + last.number())
            .toList());
  }

  /** As with pcctl, a relative bind mount of an entry starts as an empty directory. */
  private SortedMap<BindSourcePath, BindSource> emptyDirectories(VariableValues values) {
    SortedMap<BindSourcePath, BindSource> binds = new TreeMap<>();
    if (ComposeYaml.parse(name.value(), text, values) instanceof ComposeParseResult.Parsed parsed) {
      for (var path : parsed.file().localBindSources()) {
        binds.put(path, new BindSource(DeployStackRequest.SourceType.NONE, Optional.empty()));
      }
    }
    return binds;
  }
}
