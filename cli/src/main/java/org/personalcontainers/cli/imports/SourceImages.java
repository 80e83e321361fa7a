package org.personalcontainers.cli.imports;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.personalcontainers.cli.image.ImageUploader;
import org.personalcontainers.core.api.workload.PushedImage;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ImportedImages;
import org.personalcontainers.core.compose.yaml.ServiceBuilds;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.StackName;

/**
 * The images that the containers of a project run.
 *
 * @param variables the variable of each service that has a build key
 */
record SourceImages(
    SourceProject project,
    SortedMap<String, Image> byService,
    Map<String, VariableName> variables) {
  /**
   * One image.
   *
   * @param name its name in the cluster if it is pushed
   * @param inRegistry empty if it must be pushed
   */
  record Image(String id, String name, Optional<ImageReference> inRegistry) {
    /** Lets the file be validated before anything is pushed. */
    ImageReference planned() {
      return inRegistry.orElseGet(
          () -> new ImageReference(PushedImage.REGISTRY + "/" + name + ":to-be-pushed"));
    }
  }

  static SourceImages of(SourceProject project, StackName stack, List<ServiceBuilds.Build> builds) {
    Map<String, VariableName> variables = new TreeMap<>();
    builds.forEach(build -> variables.put(build.service(), build.variable()));
    SortedMap<String, Image> images = new TreeMap<>();
    for (SourceContainer container : project.containers()) {
      Optional<ImageReference> named =
          ImageReference.parse(container.imageName())
              .filter(_ -> !variables.containsKey(container.service()));
      // The cluster recognizes a database by this name.
      String name =
          named
              .map(it -> it.name().replaceFirst(".*/", ""))
              .orElse(stack + "-" + container.service());
      images.computeIfAbsent(
          container.service(),
          _ ->
              new Image(
                  container.imageId(),
                  ImageUploader.repository(name),
                  named.flatMap(
                      it -> withDigest(it, project.host().inspect("image", container.imageId())))));
    }
    return new SourceImages(project, images, variables);
  }

  private static Optional<ImageReference> withDigest(ImageReference named, DockerJson image) {
    return image.texts("RepoDigests").stream()
        .flatMap(text -> ImageReference.parse(text).stream())
        .filter(it ->
            it.registry().equals(named.registry()) && it.repository().equals(named.repository()))
        .flatMap(it -> it.digest().stream())
        .findFirst()
        .map(digest ->
            named.digest().isPresent() ? named : named.withTag(named.tag()).withDigest(digest));
  }

  /** Returns the services whose image is in no registry. */
  List<String> local() {
    return byService.entrySet().stream()
        .filter(it -> it.getValue().inRegistry().isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  Map<String, ImageReference> planned() {
    Map<String, ImageReference> references = new TreeMap<>();
    byService.forEach((service, image) -> references.put(service, image.planned()));
    return references;
  }

  /**
   * Pushes the local images, and returns the image of each service.
   *
   * @param unavailable further images to push, because the nodes cannot pull them
   * @param pushed the images that have been pushed, to which this method adds
   */
  Map<String, ImageReference> push(
      ImageUploader uploader, Set<String> unavailable, Map<Image, ImageReference> pushed) {
    Map<String, ImageReference> references = new TreeMap<>();
    byService.forEach((service, image) ->
        references.put(
            service,
            image
                .inRegistry()
                .filter(it -> !unavailable.contains(it.value()))
                .orElseGet(() ->
                    pushed.computeIfAbsent(
                        image,
                        _ ->
                            uploader.push(
                                image.name(),
                                archive -> project.host().saveImage(image.id(), archive),
                                image.name(),
                                false)))));
    return references;
  }

  /** Returns the variables of the services that have a build key. */
  VariableValues built(Map<String, ImageReference> references) {
    Map<String, String> values = new TreeMap<>();
    references.forEach((service, image) ->
        Optional.ofNullable(variables.get(service))
            .ifPresent(variable -> values.put(variable.value(), image.value())));
    return VariableValues.plain(values);
  }

  /** Returns the variables that make all services of the file run these images. */
  VariableValues values(ComposeFile file, Map<String, ImageReference> references) {
    String items =
        file.services().values().stream()
            .filter(service -> !variables.containsKey(service.name().value()))
            .map(service ->
                ImportedImages.item(
                    service, Objects.requireNonNull(references.get(service.name().value()))))
            .collect(Collectors.joining(" "));
    return VariableValues.merge(
        built(references), VariableValues.plain(Map.of(ImportedImages.VARIABLE.value(), items)));
  }
}
