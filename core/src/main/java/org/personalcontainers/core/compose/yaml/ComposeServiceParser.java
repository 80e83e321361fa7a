package org.personalcontainers.core.compose.yaml;

import static org.personalcontainers.core.value.InvalidValueException.quoted;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.Capability;
import org.personalcontainers.core.compose.ComposeService;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.ResourceName;
import org.personalcontainers.core.compose.ServiceMount;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServicePort;
import org.personalcontainers.core.compose.database.BackupLabels;
import org.personalcontainers.core.compose.document.ComposeDiagnostics;
import org.personalcontainers.core.compose.document.ComposeLabels;
import org.personalcontainers.core.compose.document.ComposeNode;
import org.personalcontainers.core.compose.validation.ComposeReferenceCheck;
import org.personalcontainers.core.compose.validation.ComposeReferenceCheck.Section;
import org.personalcontainers.core.compose.validation.DataPersistenceCheck;
import org.personalcontainers.core.compose.validation.PortConflictCheck;
import org.personalcontainers.core.compose.validation.TraefikLabelCheck;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.spec.tree.YamlNode.Entry;
import org.personalcontainers.core.value.InvalidValueException;

/** Parses one service of a normalized compose file. */
final class ComposeServiceParser {
  private static final int MAX_IMAGE_LENGTH = 400;

  /** Docker makes an object for each port of a range. */
  private static final int MAX_PORTS = 20_000;

  private static final Pattern IMAGE =
      Pattern.compile(
          "(?:[A-Za-z0-9][A-Za-z0-9.-]*(?::[0-9]{1,5})?/)?"
              + "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*"
              + "(?::[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(?:@[a-z0-9]+:[0-9a-f]{32,128})?");

  private static final Pattern CONSTRAINT =
      Pattern.compile("\\s*[A-Za-z_][A-Za-z0-9_.-]*\\s*(?:==|!=)\\s*[^=!\\s].*");
  private static final Pattern SINGLE_EQUALS =
      Pattern.compile("\\s*([A-Za-z_][A-Za-z0-9_.-]*)\\s*=\\s*([^=!\\s].*)");

  private final ComposeDiagnostics diagnostics;
  private final RestartKeyCheck restart;
  private final TraefikLabelCheck traefik;
  private final DataPersistenceCheck persistence;
  private final ServicePortParser ports;
  private final ServiceMountParser mounts;
  private final ComposeReferenceCheck references;
  private final PortConflictCheck portConflicts;
  private int portCount;

  ComposeServiceParser(ComposeDiagnostics diagnostics, ComposeNode root) {
    this.diagnostics = diagnostics;
    this.references = new ComposeReferenceCheck(diagnostics, root);
    this.portConflicts = new PortConflictCheck(diagnostics);
    this.restart = new RestartKeyCheck(diagnostics);
    this.traefik = new TraefikLabelCheck(diagnostics, root);
    this.persistence = new DataPersistenceCheck(diagnostics);
    this.ports = new ServicePortParser(diagnostics);
    this.mounts = new ServiceMountParser(diagnostics);
  }

  Optional<ComposeService> parse(ComposeNode node, Entry entry) {
    Optional<ServiceName> name = diagnostics.parseKey(node, entry, ServiceName::new);
    Optional<String> image = image(node, entry);
    traefik.check(node);
    LoginLabels.check(node, diagnostics);
    new AutoUpdateLabelCheck(diagnostics).check(node, image);
    node.child("labels").ifPresent(this::checkBackupLabels);
    node.descendant("deploy", "labels").ifPresent(this::checkBackupLabels);
    restart.check(node);
    Stream.of("cap_add", "cap_drop")
        .flatMap(key -> node.itemsAt(key).stream())
        .filter(item -> item.text().flatMap(Capability::parse).isEmpty())
        .forEach(item ->
            diagnostics.rejectIfNew(
                item, "invalid capability", "use one name for each item, such as NET_ADMIN"));
    ComposeService.Resources resources =
        new ComposeService.Resources(
            parseAll(node.child("ports"), item -> port(node, item)),
            parseAll(node.child("volumes"), item -> mount(node, item)),
            parseAll(node.child("env_file"), this::envFile),
            HostAccessKeys.read(node));
    ComposeService.References referenced =
        new ComposeService.References(
            referencedNames(node, Section.NETWORKS),
            referencedNames(node, Section.CONFIGS),
            referencedNames(node, Section.SECRETS));
    ComposeService.Metadata metadata =
        new ComposeService.Metadata(
            ComposeLabels.of(node.child("labels")),
            ComposeLabels.of(node.descendant("deploy", "labels")),
            parseAll(
                node.descendant("deploy", "placement", "constraints"),
                item -> diagnostics.parse(item, ComposeServiceParser::constraint)));
    return name.flatMap(service ->
        image.map(found -> new ComposeService(service, found, resources, referenced, metadata)));
  }

  private Optional<RequiredFile> envFile(ComposeNode node) {
    Optional<ComposeNode> path = node.scalar().isPresent() ? Optional.of(node) : node.child("path");
    if (path.isEmpty()) {
      diagnostics.reject(node, "path is missing", "add path: ./FILE");
    }
    boolean optional = node.child("required").filter(flag -> flag.hasText("false")).isPresent();
    RequiredFile.Use use =
        optional ? RequiredFile.Use.OPTIONAL_ENVIRONMENT : RequiredFile.Use.ENVIRONMENT;
    return path.flatMap(found -> diagnostics.parse(found, LocalFilePath::of))
        .map(found -> new RequiredFile(found, use));
  }

  private Optional<ServicePort> port(ComposeNode service, ComposeNode node) {
    Optional<ServicePort> port = ports.parse(node);
    int before = portCount;
    port.ifPresent(it -> portCount += it.published().orElse(it.target()).count());
    if (before <= MAX_PORTS && portCount > MAX_PORTS) {
      diagnostics.rejectIfNew(
          node,
          "the stack publishes more than " + MAX_PORTS + " ports",
          "use smaller ranges, or network_mode: host");
    }
    return port.map(it -> portConflicts.check(service, node, it));
  }

  private Optional<ServiceMount> mount(ComposeNode service, ComposeNode node) {
    Optional<ServiceMount> mount = mounts.parse(node).map(parsed -> references.check(node, parsed));
    mount.ifPresent(parsed -> persistence.checkSource(service, node, parsed));
    return mount;
  }

  private Optional<String> image(ComposeNode node, Entry entry) {
    Optional<ComposeNode> image = node.child("image");
    if (image.isEmpty()
        && !node.isTruncated()
        && !diagnostics.isInvalid(node.path().key("image"))) {
      boolean hasBuild = diagnostics.isIgnored(node.path().key("build"));
      diagnostics.reject(
          node.path(),
          entry.position(),
          hasBuild ? "the image of this service must be built" : "image is missing",
          hasBuild ? "run: pcctl stack deploy --build" : "add an image, such as image: nginx:1.29");
    }
    return image.flatMap(child -> diagnostics.parse(child, ComposeServiceParser::image));
  }

  private static String image(String text) {
    if (text.length() <= MAX_IMAGE_LENGTH && IMAGE.matcher(text).matches()) {
      return text;
    }
    String lower = text.toLowerCase(Locale.ROOT);
    boolean validInLowerCase = text.length() <= MAX_IMAGE_LENGTH && IMAGE.matcher(lower).matches();
    throw new InvalidValueException(
        "invalid image reference " + quoted(text),
        validInLowerCase
            ? "use " + lower
            : "use a reference such as registry.example.org/team/app:1.2");
  }

  private static String constraint(String text) {
    if (CONSTRAINT.matcher(text).matches()) {
      return text;
    }
    Matcher singleEquals = SINGLE_EQUALS.matcher(text);
    throw new InvalidValueException(
        "invalid constraint " + quoted(text),
        singleEquals.matches()
            ? "use " + singleEquals.group(1) + " == " + singleEquals.group(2)
            : "use a constraint such as node.labels.media == true");
  }

  private static <T> List<T> parseAll(
      Optional<ComposeNode> list, Function<ComposeNode, Optional<T>> parser) {
    List<T> all = new ArrayList<>();
    list.map(ComposeNode::items)
        .orElse(List.of())
        .forEach(item -> parser.apply(item).ifPresent(all::add));
    return all;
  }

  /** Reads plain names and the {@code source} key of the long syntax. */
  private SortedSet<ResourceName> referencedNames(ComposeNode service, Section section) {
    SortedSet<ResourceName> names = new TreeSet<>();
    for (ComposeNode node :
        service.child(section.key()).map(ComposeServiceParser::referencedNames).orElse(List.of())) {
      diagnostics
          .parse(node, ResourceName::new)
          .map(name -> references.check(node, section, name))
          .ifPresent(names::add);
    }
    return names;
  }

  /** Returns the names of the networks, configs or secrets that a service references. */
  private static List<ComposeNode> referencedNames(ComposeNode list) {
    List<ComposeNode> names = new ArrayList<>(list.names());
    for (ComposeNode item : list.items()) {
      item.child("source").ifPresent(names::add);
    }
    return names;
  }

  /**
   * Validates the {@code restart} key. Docker claims to ignore it, but uses it as the restart
   * policy.
   */
  private record RestartKeyCheck(ComposeDiagnostics diagnostics) {
    private static final Pattern POLICIES =
        Pattern.compile("|no|always|unless-stopped|on-failure(:[0-9]{1,9})?");

    void check(ComposeNode service) {
      Optional<ComposeNode> restart = service.child("restart");
      boolean hasPolicy = service.descendant("deploy", "restart_policy").isPresent();
      restart.ifPresent(node -> {
        if (hasPolicy) {
          warnOverridden(node);
        } else if (node.hasText("no")) {
          diagnostics.warn(
              node,
              "the service is not restarted after a crash, a reboot or the failure of its node",
              "remove restart to keep it running; for a one-off task, use deploy: {mode:"
                  + " replicated-job}");
        } else {
          node.scalar()
              .ifPresent(
                  scalar -> diagnostics.parse(node.path(), scalar, RestartKeyCheck::parsePolicy));
        }
      });
    }

    private void warnOverridden(ComposeNode node) {
      diagnostics.warn(
          node, "restart has no effect because deploy.restart_policy is set", "remove one of them");
    }

    private static String parsePolicy(String text) {

      if (!POLICIES.matcher(text).matches()) {
        throw new InvalidValueException(
            "invalid restart policy " + quoted(text),
            "use no, always, unless-stopped or on-failure:3");
      }
      return text;
    }
  }

  private void checkBackupLabels(ComposeNode labels) {
    try {
      BackupLabels.of(ComposeLabels.of(Optional.of(labels)), "");
    } catch (InvalidValueException invalid) {
      diagnostics.reject(labels, invalid.problem(), invalid.remedy());
    }
  }

  /** Validates the labels that configure automatic image updates. */
  private record AutoUpdateLabelCheck(ComposeDiagnostics diagnostics) {
    void check(ComposeNode service, Optional<String> image) {
      service
          .child("labels")
          .filter(labels -> ComposeLabels.of(Optional.of(labels)).containsKey(AutoUpdate.LABEL))
          .ifPresent(labels ->
              diagnostics.warn(
                  labels,
                  AutoUpdate.LABEL + " has no effect as a container label",
                  "move it to deploy: {labels: ...}"));
      service
          .descendant("deploy", "labels")
          .ifPresent(labels -> checkValues(labels, image.flatMap(ImageReference::parse)));
    }

    private void checkValues(ComposeNode labels, Optional<ImageReference> image) {
      Map<String, String> values = ComposeLabels.of(Optional.of(labels));
      String label = AutoUpdate.LABEL;
      try {
        Optional<UpdatePolicy> policy =
            Optional.ofNullable(values.get(label)).map(UpdatePolicy::parse);
        if (policy.isPresent() && image.isPresent()) {
          checkTag(ComposeLabels.find(labels, label), policy.get(), image.get());
        }
        label = AutoUpdate.INTERVAL_LABEL;
        Optional.ofNullable(values.get(label)).ifPresent(AutoUpdate::parseInterval);
      } catch (InvalidValueException invalid) {
        ComposeNode node = ComposeLabels.find(labels, label);
        diagnostics.reject(node, invalid.problem(), invalid.remedy());
      }
    }

    private void checkTag(ComposeNode node, UpdatePolicy policy, ImageReference image) {
      if (!image.hasTag()) {
        diagnostics.warn(
            node, "an image with a digest and no tag is never updated", "add the tag to follow");
      } else if ((policy == UpdatePolicy.PATCH || policy == UpdatePolicy.MINOR)
          && !policy.canChangeTag(image.tag())) {
        diagnostics.warn(
            node,
            "tag \"%s\" has no %s version, so only its digest is updated"
                .formatted(image.tag(), policy.label()),
            "use a tag such as 1.2.3, or the policy digest");
      }
    }
  }
}
