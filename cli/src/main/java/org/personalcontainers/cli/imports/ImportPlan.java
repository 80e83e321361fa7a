package org.personalcontainers.cli.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliConsole;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.output.StateLabels;
import org.personalcontainers.cli.output.TerminalSanitizer;
import org.personalcontainers.cli.output.TextTable;
import org.personalcontainers.cli.stack.ComposeInput;
import org.personalcontainers.cli.stack.ComposeVariables;
import org.personalcontainers.cli.stack.StackChangeFlow;
import org.personalcontainers.cli.stack.StackPlanText;
import org.personalcontainers.cli.stack.ValidatedStack;
import org.personalcontainers.core.api.ByteSizes;
import org.personalcontainers.core.api.storage.VolumeStatusList;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.DeployStackRequest.BindSource;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.MountStorage;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.BlockVolumeGroup;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.StorageChoices;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.RenderedServices;
import org.personalcontainers.core.compose.yaml.ServiceBuilds;
import org.personalcontainers.core.compose.yaml.VolumeMount;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.json.DataUsage;
import org.personalcontainers.core.value.StackName;

/**
 * What an import copies and deploys.
 *
 * @param original the project as it is written
 * @param settings the values that the manager supplies
 */
record ImportPlan(
    SourceProject project,
    ValidatedStack original,
    SortedMap<VariableName, VariableValue> settings,
    SourceImages images,
    MountCopyPlanner.Mounts mounts) {

  /** Reads the project. Throws if it cannot be moved safely. */
  static ImportPlan of(SourceProject project, StackName stack, Invocation cli) {
    ComposeInput compose = project.compose(stack, cli);
    VariableValues given = ComposeVariables.resolve(cli, compose);
    SortedMap<VariableName, VariableValue> settings =
        StackChangeFlow.fetchSource(cli.client(), stack).settings();
    SourceImages images = SourceImages.of(project, stack, ServiceBuilds.of(compose.text(), given));
    VariableValues noChoices = VariableValues.plain(Map.of(VariableName.STORAGE.value(), ""));
    ValidatedStack original =
        ValidatedStack.of(
            compose,
            VariableValues.merge(noChoices, images.built(images.planned()), given),
            settings);
    for (RequiredFile file : original.file().requiredFiles()) {
      if (file.use() != RequiredFile.Use.OPTIONAL_ENVIRONMENT
          && project.read(file.path()).isEmpty()) {
        throw project.missing(file.path());
      }
    }
    List<String> architectures = cli.send(WorkloadApi.LIST_IMAGES).architectures();
    boolean changesArchitecture = !architectures.equals(List.of(project.architecture()));
    MountCopyPlanner.Mounts mounts =
        new MountCopyPlanner(
                project,
                original.file(),
                stack,
                StorageChoices.of(given),
                changesArchitecture || cli.isSet(ImportCommand.DUMP))
            .plan();
    ImportPlan plan = new ImportPlan(project, original, settings, images, mounts);
    if (changesArchitecture) {
      plan.requirePortable(architectures);
    }
    return plan;
  }

  void requirePortable(List<String> architectures) {
    String change =
        "from %s to %s".formatted(project.architecture(), String.join(" and ", architectures));
    if (!images.local().isEmpty() && !architectures.contains(project.architecture())) {
      throw CliException.invalidInput(
              "the image of service %s cannot move %s, because it is in no registry"
                  .formatted(images.local().getFirst(), change))
          .withHint("push an image for both architectures to a registry, and run that on the host");
    }
    for (MountCopy copy : mounts.copies()) {
      if (copy.database().isEmpty() && copy.content().nativeFiles() > 0) {
        throw CliException.invalidInput(
                "%s cannot move %s, because it has files of PostgreSQL, LMDB or RRDtool"
                    .formatted(copy.source(), change))
            .withHint(
                "export that data with the app, and add --storage "
                    + copy.source()
                    + "=external to start without it");
      }
    }
  }

  /** Returns the request that deploys the project with these images. */
  DeployStackRequest request(Map<String, ImageReference> references, CliConsole console) {
    VariableValues values =
        VariableValues.merge(
            mounts.choices().toValues(),
            images.values(original.file(), references),
            original.values());
    DeployStackRequest request =
        ValidatedStack.of(original.compose(), values, settings).toRequest(console);
    SortedMap<BindSourcePath, BindSource> binds = new TreeMap<>(request.binds().orElseThrow());
    binds.putAll(mounts.files());
    return new DeployStackRequest(
        request.file(),
        request.text(),
        request.values(),
        request.files(),
        Optional.of(binds),
        request.compression(),
        request.app());
  }

  long bytes() {
    return mounts.copies().stream().mapToLong(copy -> copy.content().bytes()).sum();
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>(mounts.warnings());
    for (SourceContainer container : project.containers()) {
      Map<String, String> running = container.environment();
      List<String> changed =
          new RenderedServices(original.file())
              .environment(new ServiceName(container.service())).entrySet().stream()
                  .filter(it -> !it.getValue().equals(running.getOrDefault(it.getKey(), "")))
                  .map(Map.Entry::getKey)
                  .toList();
      if (!changed.isEmpty()) {
        warnings.add(
            "service %s now runs with other values for %s than the file gives it\nIf they come from a shell, pass them with --set."
                .formatted(container.service(), String.join(", ", changed)));
      }
    }
    return warnings.stream().distinct().toList();
  }

  static MountStorage.Kind kind(MountCopy copy, DeployStackResult preview) {
    return preview.storage().stream()
        .filter(
            it -> (it.service() + ":" + StorageChoices.normalize(it.target())).equals(copy.mount()))
        .map(MountStorage::kind)
        .findFirst()
        .orElse(MountStorage.Kind.TEMPORARY);
  }

  /** Throws unless the cluster can take the data of each mount. */
  void requireStorage(DeployStackResult preview) {
    for (MountCopy copy : mounts.copies()) {
      long limit =
          VolumeMount.all(original.file(), preview.stack()).stream()
              .filter(it ->
                  StorageChoices.sourceOf(it.service().name(), it.mount()).equals(copy.source()))
              .flatMap(it -> it.limitBytes().stream())
              .findFirst()
              .orElse(BlockVolumeGroup.DEFAULT_LIMIT_BYTES);
      if (kind(copy, preview) == MountStorage.Kind.BLOCK && copy.usage().requiredBytes() > limit) {
        throw CliException.invalidInput(
                "%s does not fit into a block volume of %s"
                    .formatted(copy.source(), ByteSizes.format(limit)))
            .withHint(
                "add --storage "
                    + copy.source()
                    + "=shared, or for a database, use a named volume with a larger x-size");
      }
      if (!Set.of(MountStorage.Kind.BLOCK, MountStorage.Kind.SHARED, MountStorage.Kind.LOCAL)
          .contains(kind(copy, preview))) {
        throw CliException.invalidInput(copy.source() + " would not be in one place in the cluster")
            .withHint("add --storage " + copy.source() + "=shared");
      }
    }
  }

  /** The nodes check the space of local volumes when the copy begins. */
  void requireSpace(DeployStackResult preview, VolumeStatusList volumes) {
    long needed = DataUsage.RESERVE_BYTES;
    for (MountCopy copy : mounts.copies()) {
      DataUsage usage = copy.usage();
      needed +=
          switch (kind(copy, preview)) {
            case BLOCK -> usage.imageBytes(BlockVolumeGroup.MAX_LIMIT_BYTES);
            case SHARED -> usage.bytes();
            default -> 0;
          };
    }
    // The block store and the shared volume usually have the same disks.
    long free =
        volumes.volumes().stream()
            .flatMap(it -> it.capacity().stream())
            .mapToLong(VolumeStatusList.Capacity::availableBytes)
            .max()
            .orElse(needed);
    if (needed > free) {
      throw CliException.failed(
              "the import needs %s, but the cluster has %s free"
                  .formatted(ByteSizes.format(needed), ByteSizes.format(free)))
          .withHint(
              "free space on the nodes' brick disks, or leave a mount out with --storage SOURCE=external");
    }
  }

  List<TextTable> tables(DeployStackResult preview) {
    var imageRows = TextTable.builder("SERVICE", "IMAGE");
    images
        .byService()
        .forEach((service, image) ->
            imageRows.add(
                service,
                image
                    .inRegistry()
                    .map(ImageReference::abbreviated)
                    .orElse(image.name() + ", pushed from the host")));
    var rows = TextTable.builder("SOURCE", "MOUNT", "SIZE", "FILES", "COPIED AS", "STORAGE");
    for (MountCopy copy : mounts.copies()) {
      rows.add(
          TerminalSanitizer.sanitize(
              copy.source().equals(copy.mount()) ? "(anonymous)" : copy.source()),
          TerminalSanitizer.sanitize(copy.mount()),
          ByteSizes.format(copy.content().bytes()),
          String.valueOf(copy.content().files()),
          copy.database().isPresent() ? "Dump" : "Files",
          StateLabels.ofConstant(kind(copy, preview).name()));
    }
    return List.of(
        imageRows.build(),
        mounts.copies().isEmpty()
            ? TextTable.ofRow("The project has no data to copy.")
            : rows.build(),
        mounts.skipped().isEmpty()
            ? new TextTable(List.of())
            : TextTable.ofRow(
                "Not copied: " + TerminalSanitizer.sanitize(String.join(", ", mounts.skipped()))),
        StackPlanText.summary(preview.summary().orElseThrow()));
  }
}
