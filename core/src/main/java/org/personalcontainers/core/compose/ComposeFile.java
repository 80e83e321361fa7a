package org.personalcontainers.core.compose;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.RequiredFile.Use;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.SortedCopies;

/**
 * An interpolated and validated compose file.
 *
 * @param document the whole file; the other components are parsed from it
 * @param values the values of its variables, which also apply to its env files
 */
public record ComposeFile(
    YamlNode.Mapping document,
    SortedMap<ServiceName, ComposeService> services,
    SortedSet<ResourceName> networks,
    SortedSet<ResourceName> volumes,
    SortedMap<ResourceName, ConfigOrSecret> configs,
    SortedMap<ResourceName, ConfigOrSecret> secrets,
    VariableValues values) {
  /** The two ways to disable a healthcheck. */
  private static final Set<String> HEALTHCHECK_DISABLED = Set.of("disable true", "test NONE");

  public ComposeFile {
    services = SortedCopies.copy(services);
    networks = SortedCopies.copy(networks);
    volumes = SortedCopies.copy(volumes);
    configs = SortedCopies.copy(configs);
    secrets = SortedCopies.copy(secrets);
  }

  /**
   * Returns the local files that the compose file references, sorted by path and without
   * duplicates.
   */
  public List<RequiredFile> requiredFiles() {
    SortedMap<LocalFilePath, RequiredFile> required = new TreeMap<>();
    Stream.of(
            files(configs, Use.CONFIG),
            files(secrets, Use.SECRET),
            services.values().stream().flatMap(ComposeFile::envFiles))
        .flatMap(files -> files)
        .forEach(file -> required.putIfAbsent(file.path(), file));
    return List.copyOf(required.values());
  }

  /** Returns whether every service defines a healthcheck. */
  public boolean hasHealthchecks() {
    return entries(document, "services").stream().allMatch(ComposeFile::hasHealthcheck);
  }

  /** Returns the scalar at the path below the service's {@code deploy} key. */
  public Optional<String> deploySetting(ServiceName service, String... path) {
    return document
        .at("services", service.value(), "deploy")
        .flatMap(deploy -> deploy.at(path))
        .map(ComposeFile::firstText);
  }

  private static boolean hasHealthcheck(YamlNode.Entry service) {
    return service.value() instanceof YamlNode.Mapping mapping
        && isEnabled(entries(mapping, "healthcheck"));
  }

  private static boolean isEnabled(Collection<YamlNode.Entry> healthcheck) {
    return healthcheck.stream().anyMatch(entry -> entry.key().equals("test"))
        && healthcheck.stream()
            .noneMatch(entry ->
                HEALTHCHECK_DISABLED.contains(entry.key() + " " + firstText(entry.value())));
  }

  /** Returns the text of a scalar or of the first item of a list. */
  private static String firstText(YamlNode tree) {
    return switch (tree) {
      case YamlNode.Scalar scalar -> scalar.text();
      case YamlNode.Sequence sequence ->
          sequence.items().stream().findFirst().map(ComposeFile::firstText).orElse("");
      case YamlNode.Mapping _, YamlNode.Invalid _ -> "";
    };
  }

  private static Collection<YamlNode.Entry> entries(YamlNode.Mapping mapping, String key) {
    return mapping
        .entry(key)
        .filter(entry -> entry.value() instanceof YamlNode.Mapping)
        .map(entry -> ((YamlNode.Mapping) entry.value()).entries())
        .orElseGet(List::of);
  }

  private static Stream<RequiredFile> files(
      SortedMap<ResourceName, ConfigOrSecret> objects, Use use) {
    return objects.values().stream()
        .map(ConfigOrSecret::source)
        .flatMap(source ->
            source instanceof ConfigOrSecret.Local(var path)
                ? Stream.of(new RequiredFile(path, use))
                : Stream.empty());
  }

  private static Stream<RequiredFile> envFiles(ComposeService service) {
    return service.resources().envFiles().stream();
  }

  /** Returns the sources of the bind mounts that are on the user's machine. */
  public SortedSet<BindSourcePath> localBindSources() {
    SortedSet<BindSourcePath> sources = new TreeSet<>();
    for (ComposeService service : services.values()) {
      for (ServiceMount mount : service.resources().mounts()) {
        if (mount instanceof ServiceMount.LocalBind bind) {
          sources.add(bind.source());
        }
      }
    }
    return sources;
  }

  /** Returns a copy with an edited document and the services that it now defines. */
  public ComposeFile with(YamlNode.Mapping edited, SortedMap<ServiceName, ComposeService> parsed) {
    return new ComposeFile(edited, parsed, networks, volumes, configs, secrets, values);
  }

  /** Omits the content, which may contain secrets. */
  @Override
  public String toString() {
    return "ComposeFile" + services.keySet();
  }
}
