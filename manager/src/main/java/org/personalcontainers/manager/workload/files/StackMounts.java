package org.personalcontainers.manager.workload.files;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.personalcontainers.core.compose.yaml.NamedVolumes;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.operation.DataLocation;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackData;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.transport.agent.MountedPath;

/** Finds the mount of a running or stopped stack that contains a path such as web:/data/a.txt. */
record StackMounts(StackData data, StackName stack, StackRevision revision) {
  /** A path, and the mount that it is in. */
  record Found(VolumeMount mount, MountedPath target) {}

  static StackMounts of(ApiContext context, StackName stack) {
    StackRevision revision =
        new StackStateLookup(context, stack)
            .effectiveRevision()
            .orElseThrow(() ->
                ApiException.notFound(
                    "stack \"" + stack + "\" not found", "to list stacks, run: pcctl stack ls"));
    return new StackMounts(
        new StackData(context.state(), StackRepository.of(context)), stack, revision);
  }

  private List<VolumeMount> all() {
    return NamedVolumes.mounts(revision.stack(), stack);
  }

  /** Returns the mounts whose files can be reached. */
  List<String> names() {
    return all().stream()
        .filter(mount -> data.location(mount).isPresent())
        .map(StackMounts::name)
        .toList();
  }

  private static String name(VolumeMount mount) {
    return mount.service().name() + ":" + normalize(mount.mount().target());
  }

  /** Returns the path with a slash before each name, and so an empty text for the root. */
  private static String normalize(String path) {
    return Stream.of(path.split("/"))
        .filter(name -> !name.isEmpty() && !name.equals("."))
        .map("/"::concat)
        .collect(Collectors.joining());
  }

  Found find(String text) {
    int colon = text.indexOf(':');
    String path = normalize(text.substring(colon + 1));
    if (!text.startsWith(":/", colon) || (path + "/").contains("/../") || path.indexOf(0) >= 0) {
      throw ApiException.badRequest(
          "invalid path " + InvalidValueException.quoted(text),
          "use a service and an absolute path without .., such as web:/data/app.ini");
    }
    String full = text.substring(0, colon + 1) + path;
    VolumeMount mount =
        all().stream()
            .filter(it -> (full + "/").startsWith(name(it) + "/"))
            .max(Comparator.comparingInt(it -> name(it).length()))
            .orElseThrow(() -> notMounted(text));
    DataLocation location = data.location(mount).orElseThrow(() -> notMounted(text));
    return new Found(mount, new MountedPath(stack, location, full.substring(name(mount).length())));
  }

  private ApiException notMounted(String path) {
    return ApiException.notFound(
        "%s is not in a volume or a shared directory of stack \"%s\""
            .formatted(InvalidValueException.quoted(path), stack),
        names().isEmpty()
            ? "add a volume to the service"
            : "use a path in one of these: " + String.join(", ", names()));
  }

  /** Throws while a move or a restore would discard a change. */
  void requireWritable() {
    data.checkNoOperation(stack, revision.stack());
    data.requireCompleteData(stack);
  }
}
