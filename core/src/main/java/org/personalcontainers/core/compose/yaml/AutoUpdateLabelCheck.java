package org.personalcontainers.core.compose.yaml;

import java.util.Map;
import java.util.Optional;
import org.personalcontainers.core.image.AutoUpdate;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.UpdatePolicy;
import org.personalcontainers.core.spec.InvalidValueException;

/** Validates the labels that configure automatic image updates. */
record AutoUpdateLabelCheck(ComposeDiagnostics diagnostics) {
  void check(ComposeNode service, Optional<String> image) {
    service
        .child("labels")
        .filter(labels -> ComposeLabels.of(Optional.of(labels)).containsKey(AutoUpdate.LABEL))
        .ifPresent(
            labels ->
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
