package org.personalcontainers.manager.workload.deploy;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.api.workload.DeployStackRequest.SourceType;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.DeployedFiles;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.workload.stack.StackFileRepository;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * A deployment that uploads no files and must not overwrite a concurrent one.
 *
 * @param base the revision that is edited; empty for a new stack
 * @param number the number that the new revision must get
 */
public record StackEdit(
    StackRepository repository, StackName name, Optional<StackRevision> base, int number) {
  /**
   * Checks that the stack is at the given revision, or that it does not exist. After a failed
   * deployment, both the failed and the running revision can be edited.
   */
  static StackEdit begin(ApiContext context, StackName name, Optional<Integer> baseRevision) {
    StackRepository repository = StackRepository.of(context);
    int number = repository.nextNumber(name);
    StackStateLookup lookup = new StackStateLookup(context, name);
    Optional<StackRevision> current = lookup.currentRevision();
    if (baseRevision.isEmpty()) {
      if (lookup.currentContent().isPresent()
          || lookup.observed().filter(found -> !found.isManaged()).isPresent()) {
        throw ApiException.conflict(
            "stack \"" + name + "\" already exists", "choose another name, or edit that stack");
      }
      return new StackEdit(repository, name, Optional.empty(), number);
    }
    Optional<StackRevision> base =
        Stream.concat(current.stream(), lookup.stillRunning().stream())
            .filter(revision -> revision.number() == baseRevision.get())
            .findFirst();
    if (base.isEmpty()) {
      throw ApiException.conflict(
          "stack \"%s\" %s since revision %d; nothing was changed"
              .formatted(
                  name,
                  current.map(last -> "was changed by " + last.by()).orElse("was removed"),
                  baseRevision.get()),
          "load the stack again, and repeat your change");
    }
    return new StackEdit(repository, name, base, number);
  }

  /** What the renderer needs. */
  record Input(DeployStackRequest request, ComposeFile file) {}

  /** Supplies the local files from the base revision. */
  Input withFiles(DeployStackRequest request, ComposeFile file) {
    DeployedFiles.Resolved resolved =
        base.flatMap(this::files).orElse(DeployedFiles.NONE).resolve(request.file(), file);
    if (!resolved.problems().isEmpty()) {
      throw ApiException.invalidStack(resolved.problems());
    }
    SortedMap<BindSourcePath, BindSource> binds = new TreeMap<>();
    resolved.binds().forEach((path, bind) -> binds.put(path, source(bind)));
    return new Input(
        new DeployStackRequest(
            request.file(),
            request.text(),
            request.values(),
            resolved.files(),
            Optional.of(binds),
            Optional.empty(),
            request.app()),
        resolved.file());
  }

  private static BindSource source(DeployedFiles.Bind bind) {
    SourceType file = bind.executable() ? SourceType.EXECUTABLE_FILE : SourceType.FILE;
    return new BindSource(bind.content().isPresent() ? file : SourceType.NONE, bind.content());
  }

  private Optional<DeployedFiles> files(StackRevision revision) {
    VariableValues values =
        VariableValues.merge(
            revision.specSettings().values(), revision.values(), VariableValues.builtIn(name));
    return ComposeYaml.parseStored(revision.file(), revision.text(), values)
            instanceof ComposeParseResult.Parsed(ComposeFile source, _)
        ? new StackFileRepository(repository.documents())
            .attach(name, revision.stack())
            .map(stack -> new DeployedFiles(source, revision.renderedServices().file(), stack))
        : Optional.empty();
  }

  /** Keeps a scale or an updated image, unless the edit changes that setting. */
  StackRevision complete(StackRevision next) {
    if (next.number() != number) {
      throw ApiException.conflict(
          "stack \"" + name + "\" was changed concurrently; nothing was changed",
          "load the stack again, and repeat your change");
    }
    Optional<RenderedServices> original =
        base.map(StackRevision::original).flatMap(RenderedServices::parse);
    if (original.isEmpty()) {
      return next;
    }
    RenderedServices before = original.get();
    RenderedServices after = next.renderedServices();
    Map<ServiceName, ServiceOverride> kept = new TreeMap<>(base.orElseThrow().overrides());
    kept.replaceAll((service, change) ->
        new ServiceOverride(
            change.replicas().filter(_ -> before.replicas(service).equals(after.replicas(service))),
            change
                .image()
                .filter(
                    _ -> Objects.equals(before.images().get(service), after.images().get(service))),
            change.restart(),
            change.restore()));
    return next.withOverrides(kept);
  }
}
