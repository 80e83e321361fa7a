package org.personalcontainers.cli.stack;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.image.ImageUploader;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ServiceBuilds;
import org.personalcontainers.core.value.StackName;

/** Builds the services that have a {@code build} key with the local Docker Engine. */
record StackBuilder(StackName stack, ComposeInput compose) {
  static final String BUILD = "--build";

  /** Returns the values for a command that builds nothing. */
  VariableValues values(Invocation cli) {
    VariableValues values = ComposeVariables.resolve(cli, compose);
    return cli.isSet(BUILD) ? withPlaceholders(values) : values;
  }

  /** Adds values with which the file can be validated before anything is built. */
  private VariableValues withPlaceholders(VariableValues values) {
    Map<String, String> images = new TreeMap<>();
    ServiceBuilds.of(compose.text(), values)
        .forEach(build ->
            images.put(
                build.variable().value(),
                PushedImage.REGISTRY + "/" + name(build) + ":to-be-built"));
    return VariableValues.merge(VariableValues.plain(images), values);
  }

  private String name(ServiceBuilds.Build build) {
    return ImageUploader.repository(stack + "-" + build.service());
  }

  /** Builds and pushes the images, and adds their names to the values. */
  VariableValues build(
      VariableValues values, VariableValues stored, ImageUploader uploader, boolean dryRun) {
    Path directory =
        compose
            .directory()
            .filter(_ -> compose.mayReadOutsideDirectory())
            .orElseThrow(() ->
                CliException.invalidInput(
                    BUILD
                        + " needs a compose file on this machine\nSave the file, and deploy it by its path."));
    ComposeFile file = ValidatedStack.of(compose, withPlaceholders(values), stored.byName()).file();
    List<String> architectures = uploader.client().send(WorkloadApi.LIST_IMAGES).architectures();
    Map<String, String> images = new TreeMap<>();
    for (ServiceBuilds.Build build : ServiceBuilds.of(compose.text(), file.values())) {
      if (file.services().keySet().stream()
          .anyMatch(service -> service.value().equals(build.service()))) {
        String tag = "pcctl-build/" + name(build) + ":latest";
        Path context = directory.resolve(build.context());
        List<String> command =
            new ArrayList<>(
                List.of(
                    "docker",
                    "build",
                    "--tag=" + tag,
                    "--file=" + context.resolve(build.dockerfile())));
        if (architectures.size() == 1) {
          command.add("--platform=linux/" + architectures.getFirst());
        }
        command.addAll(build.options());
        command.add(context.toString());
        uploader.run(command);
        images.put(build.variable().value(), uploader.push(tag, name(build), dryRun).value());
      }
    }
    return VariableValues.merge(VariableValues.plain(images), values);
  }
}
