package org.personalcontainers.manager.workload.deploy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.ServiceName;
import org.personalcontainers.core.compose.ServiceOverride;
import org.personalcontainers.core.compose.SpecStackSettings;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.image.StackImages;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.Attribution;
import org.personalcontainers.manager.control.request.RequestContext;
import org.personalcontainers.manager.workload.image.ImageLookup;
import org.personalcontainers.manager.workload.image.ImageVolumeCheck;
import org.personalcontainers.manager.workload.ownership.BindSourceUploads;
import org.personalcontainers.manager.workload.ownership.StackAuthorizer;
import org.personalcontainers.manager.workload.placement.VolumePlacement;
import org.personalcontainers.manager.workload.stack.ManualScale;
import org.personalcontainers.manager.workload.stack.SourceRecord;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;

/**
 * Builds the next revision of a stack: from a submitted file, its images and the running revision.
 */
record RevisionBuilder(ApiContext context, StackName name, RequestContext apiRequest) {
  /** Parses the file, and parses it again if its images declare volumes or have changed. */
  DeployRequestParser.Parsed parse(DeployStackRequest request, Optional<StackEdit> edit) {
    Optional<StackRevision> running = new StackStateLookup(context, name).effectiveRevision();
    Attribution attribution = context.attribution(apiRequest);
    DeployRequestParser parser = parser(request);
    DeployRequestParser.Parsed parsed =
        parser.parse(request, context.state().spec(), attribution, edit);
    // The lookup contacts the registries that the file names, so the file is authorized first.
    StackAuthorizer.of(context, apiRequest).checkRevision(name, parsed.revision());
    ImageVolumeCheck volumes = ImageVolumeCheck.of(context, name, running);
    StackImages images =
        volumes.withFoundPaths(
            new ImageLookup(context, name).forFile(parsed.revision(), running), parsed.revision());
    if (!images.equals(parser.images())) {
      parsed =
          parser
              .with(images, volumes.pins())
              .parse(request, context.state().spec(), attribution, edit);
    }
    return withUpdatedImages(parsed, edit, running.filter(_ -> !request.isApp()));
  }

  private DeployRequestParser parser(DeployStackRequest request) {
    // Reverting a commit must close what it has opened.
    List<VariableName> notKept =
        SourceRecord.isRequester(apiRequest)
            ? List.of(VariableName.LOGIN_EXEMPT, VariableName.LOGIN_HEADER, VariableName.NETWORKS)
            : List.of();
    Optional<StackRevision> current =
        new StackStateLookup(context, name)
            .currentRevision()
            .map(it -> it.withValuesOf(notKept, VariableValues.NONE));
    VariableValues supplied =
        VariableValues.merge(
            new VariableValues(request.values()),
            current.map(StackRevision::settingValues).orElse(VariableValues.NONE));
    return new DeployRequestParser(
        StackRepository.of(context),
        name,
        SpecStackSettings.of(context.state().spec(), name)
            .withVariables(
                context.state().spec(), context.state().stacks(), name, request.text(), supplied),
        current,
        VolumePlacement.of(context, new BindSourceUploads(context)::isAbsent));
  }

  /**
   * Keeps the images that automatic updates have deployed.
   *
   * @param running empty for an app, whose generated file already has the updated image
   */
  private DeployRequestParser.Parsed withUpdatedImages(
      DeployRequestParser.Parsed parsed,
      Optional<StackEdit> edit,
      Optional<StackRevision> running) {
    Map<ServiceName, ServiceOverride> updated =
        running.map(it -> it.updatedImagesFor(parsed.revision())).orElseGet(TreeMap::new);
    List<String> warnings = new ArrayList<>(parsed.warnings());
    updated.forEach((service, change) ->
        warnings.add(
            "service %s keeps its updated image %s; to use the image in the file, turn off its automatic updates"
                .formatted(service, change.image().orElseThrow().replaceFirst("@.*", ""))));
    return parsed.with(
        edit.map(base -> base.complete(parsed.revision()))
            .orElse(parsed.revision())
            .withOverrides(updated)
            .withImageDetailsOf(parsed.revision())
            .withCause(apiRequest.cause().orElse(parsed.revision().cause())),
        warnings);
  }

  /**
   * Adds the markers of the running revision, because dropping a restart marker would restart the
   * service again. Also undoes manual scaling, as docker stack deploy does.
   */
  StackRevision withMarkers(StackRevision revision) {
    StackStateLookup lookup = new StackStateLookup(context, name);
    Map<ServiceName, ServiceOverride> markers = new TreeMap<>();
    lookup
        .effectiveRevision()
        .ifPresent(running ->
            running
                .overrides()
                .forEach((service, change) -> markers.put(service, change.markers())));
    for (ManualScale scale : lookup.manualScales()) {
      markers.merge(
          scale.service(), ServiceOverride.ofRestore(revision.number()), ServiceOverride::after);
    }
    return revision.withOverrides(markers);
  }
}
