package org.personalcontainers.core.compose.yaml;

import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.ContentHash;
import org.personalcontainers.core.compose.JobSchedule;
import org.personalcontainers.core.compose.ServiceHashLabel;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.document.ComposePrinter;
import org.personalcontainers.core.compose.document.YamlTreeEdits;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.spec.tree.YamlNode;
import org.personalcontainers.core.value.Schedule;
import org.personalcontainers.core.value.SortedCopies;

/** Reads and overrides the services of a rendered compose file. */
public record RenderedServices(ComposeFile file) {
  /** A container label, because swarm replaces the tasks of a service when one changes. */
  public static final String RESTART_LABEL = "org.personalcontainers.restart";

  /** One part of a duration such as 1m30s. Parts in units below a second do not match. */
  private static final Pattern DURATION_PART = Pattern.compile("([0-9.]+)(h|m(?!s)|s)");

  /** Returns empty if this version cannot parse the file. */
  public static Optional<RenderedServices> parse(String compose) {
    return ComposeYaml.parseStored("-", compose, VariableValues.NONE)
            instanceof ComposeParseResult.Parsed(ComposeFile file, _)
        ? Optional.of(new RenderedServices(file))
        : Optional.empty();
  }

  /**
   * A rendered file with overrides.
   *
   * @param services the content hash of each service
   * @param overrides the overrides that differ from the file
   */
  public record Overridden(
      String compose,
      SortedMap<ServiceName, ContentHash> services,
      SortedMap<ServiceName, ServiceOverride> overrides) {
    public Overridden {
      services = SortedCopies.copy(services);
      overrides = SortedCopies.copy(overrides);
    }

    /** Omits the file, which may contain secrets. */
    @Override
    public String toString() {
      return "Overridden" + overrides;
    }
  }

  /** Returns the service's mode, such as "replicated", "global" or "replicated-job". */
  public String mode(ServiceName service) {
    return deploySetting(service, "mode").orElse("replicated");
  }

  /** Returns whether the service is a job, or is never restarted after it exits. */
  public boolean runsOnce(ServiceName service) {
    return mode(service).endsWith("-job")
        || file.deploySetting(service, "restart_policy", "condition").equals(Optional.of("none"));
  }

  public Optional<Schedule> schedule(ServiceName service) {
    return Optional.ofNullable(file.services().get(service)).flatMap(JobSchedule::of);
  }

  /** Returns empty unless the service's mode is "replicated". */
  public Optional<Integer> replicas(ServiceName service) {
    return mode(service).equals("replicated")
        ? Optional.of(deploySetting(service, "replicas").orElse("1"))
            .filter(count -> count.matches("[0-9]{1,9}"))
            .map(Integer::valueOf)
        : Optional.empty();
  }

  /**
   * Returns the longest start period of a health check. It counts once for each replica, because an
   * update starts them in turn.
   */
  public Optional<Duration> longestStartPeriod() {
    return file.services().keySet().stream()
        .flatMap(service ->
            ComposeNode.root(file)
                .textAt("services", service.value(), "healthcheck", "start_period")
                .map(text ->
                    DatabaseDefaults.isDatabase(file, service)
                        ? DatabaseEngine.START_TIMEOUT.toSeconds()
                        : seconds(text) * replicas(service).orElse(1))
                .stream())
        .max(Comparator.naturalOrder())
        .map(seconds -> Duration.ofSeconds(Math.min(Math.round(seconds), Integer.MAX_VALUE)));
  }

  static double seconds(String duration) {
    return DURATION_PART
        .matcher(duration)
        .results()
        .mapToDouble(part ->
            Double.parseDouble(part.group(1))
                * switch (part.group(2)) {
                  case "h" -> 3600;
                  case "m" -> 60;
                  default -> 1;
                })
        .sum();
  }

  /** Returns whether a node can run only one task of the service, because of a fixed port. */
  public boolean hasHostPort(ServiceName service) {
    return Stream.ofNullable(file.services().get(service))
        .flatMap(found -> found.resources().ports().stream())
        .anyMatch(port -> port.mode() == ServicePort.Mode.HOST && port.published().isPresent());
  }

  public boolean hasNamedVolume(ServiceName service) {
    return Stream.ofNullable(file.services().get(service))
        .flatMap(found -> found.resources().mounts().stream())
        .anyMatch(
            mount -> mount instanceof ServiceMount.Volume volume && volume.volume().isPresent());
  }

  public SortedMap<String, String> environment(ServiceName service) {
    return ComposeLabels.of(
        ComposeNode.root(file).descendant("services", service.value(), "environment"));
  }

  public SortedMap<ServiceName, String> images() {
    SortedMap<ServiceName, String> images = new TreeMap<>();
    file.services().forEach((name, service) -> images.put(name, service.image()));
    return images;
  }

  private Optional<String> deploySetting(ServiceName service, String key) {
    return ComposeNode.root(file).textAt("services", service.value(), "deploy", key);
  }

  /** Applies the overrides. Other services keep their hash, so that they are not updated. */
  public Overridden override(Map<ServiceName, ServiceOverride> overrides) {
    SortedMap<ServiceName, ContentHash> hashes = new TreeMap<>();
    SortedMap<ServiceName, ServiceOverride> effective = new TreeMap<>();
    YamlNode.Mapping document = file.document();
    for (ComposeService service : file.services().values()) {
      ServiceName name = service.name();
      ServiceOverride change =
          effective(service, overrides.getOrDefault(name, ServiceOverride.NONE));
      ContentHash hash = hash(service, change);
      hashes.put(name, hash);
      if (!change.equals(ServiceOverride.NONE)) {
        effective.put(name, change);
        document =
            YamlTreeEdits.updateService(document, name.value(), tree -> edit(tree, change, hash));
      }
    }
    return new Overridden(ComposePrinter.print(document), hashes, effective);
  }

  private ServiceOverride effective(ComposeService service, ServiceOverride change) {
    return new ServiceOverride(
        change
            .replicas()
            .filter(
                count -> replicas(service.name()).filter(own -> !own.equals(count)).isPresent()),
        change.image().filter(image -> !image.equals(service.image())),
        change.restart(),
        change.restore());
  }

  private static ContentHash hash(ComposeService service, ServiceOverride change) {
    String original = service.metadata().deployLabels().getOrDefault(ServiceHashLabel.NAME, "");
    String all =
        String.join(
            "\n",
            original,
            change.replicas().map(String::valueOf).orElse(""),
            change.image().orElse(""),
            change.restart().map(String::valueOf).orElse(""),
            change.restore().map(String::valueOf).orElse(""));
    return change.equals(ServiceOverride.NONE) ? new ContentHash(original) : ContentHash.of(all);
  }

  private static YamlNode.Mapping edit(
      YamlNode.Mapping service, ServiceOverride change, ContentHash hash) {
    YamlNode.Mapping withImage =
        change
            .image()
            .map(image ->
                YamlTreeEdits.with(service, "image", YamlTreeEdits.text(service.position(), image)))
            .orElse(service);
    YamlNode.Mapping withRestart =
        change
            .restart()
            .map(revision -> withLabel(withImage, RESTART_LABEL, "revision-" + revision))
            .orElse(withImage);
    return YamlTreeEdits.update(
        withRestart,
        "deploy",
        deploy ->
            withLabel(
                change.replicas().map(count -> withReplicas(deploy, count)).orElse(deploy),
                ServiceHashLabel.NAME,
                hash.value()));
  }

  private static YamlNode.Mapping withReplicas(YamlNode.Mapping deploy, int count) {
    return YamlTreeEdits.with(
        deploy,
        "replicas",
        new YamlNode.Scalar(deploy.position(), String.valueOf(count), YamlNode.Style.PLAIN));
  }

  private static YamlNode.Mapping withLabel(YamlNode.Mapping parent, String name, String value) {
    return YamlTreeEdits.withSetting(
        YamlTreeEdits.withoutSetting(parent, "labels", name), "labels", name, value);
  }
}
