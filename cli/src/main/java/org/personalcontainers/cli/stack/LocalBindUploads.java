package org.personalcontainers.cli.stack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.control.ApplySpecResult;
import org.personalcontainers.core.api.workload.BindMapping;
import org.personalcontainers.core.api.workload.DeployStackResult;
import org.personalcontainers.core.api.workload.UploadPiece;
import org.personalcontainers.core.api.workload.UploadResult;
import org.personalcontainers.core.api.workload.WorkloadApi;

/** The uploads that the plan of a deployment requires. */
record LocalBindUploads(
    StackChangeFlow flow, List<BindSourceUploader> uploaders, boolean unchanged, int overwritten) {
  static final String SYNC = "--sync";

  /** Warns about the content that is not uploaded, and checks the content that is. */
  static LocalBindUploads prepare(
      StackChangeFlow flow, DeployStackResult plan, Optional<ComposeInput> compose) {
    List<BindSourceUploader> uploaders = new ArrayList<>();
    int overwritten = 0;
    for (BindMapping mount : plan.mounts()) {
      if (mount.action() == BindMapping.Action.KEEP && flow.cli().isSet(SYNC)) {
        var uploader =
            BindSourceUploader.scan(
                mount, new LocalBindSources(compose.orElseThrow(), flow.cli().console()));
        var differences = uploader.compare(piece -> send(flow, piece));
        differences.forEach((path, kind) ->
            flow.cli()
                .console()
                .err()
                .println(
                    (kind == UploadResult.Difference.NEW ? "Add        " : "Overwrite  ") + path));
        overwritten += Collections.frequency(differences.values(), UploadResult.Difference.CHANGED);
        if (!differences.isEmpty()) {
          uploaders.add(uploader);
        }
        continue;
      }
      switch (mount.action()) {
        case UPLOAD ->
            uploaders.add(
                BindSourceUploader.scan(
                    mount, new LocalBindSources(compose.orElseThrow(), flow.cli().console())));
        case KEEP ->
            flow.cli()
                .console()
                .warn(
                    "%s is not uploaded because %s already exists\nTo upload new and changed files, add --sync."
                        .formatted(mount.source(), mount.path().orElseThrow()));
        case CONFIG, CREATE -> {}
      }
    }
    return new LocalBindUploads(
        flow, uploaders, plan.outcome() == ApplySpecResult.Outcome.UNCHANGED, overwritten);
  }

  /** Uploads everything. An interrupted upload creates nothing. */
  void run() {
    for (BindSourceUploader uploader : uploaders) {
      uploader.upload(
          piece -> send(flow, piece),
          new ProgressDisplay(flow.cli().console(), flow.cli().format()));
    }
    if (uploaders.stream().anyMatch(BindSourceUploader::replacesMount)
        && (unchanged || overwritten > 0)) {
      flow.cli()
          .console()
          .warn(
              "running containers do not see the uploaded files\n"
                  + "To restart them, run: pcctl stack restart "
                  + flow.name());
    }
  }

  private static UploadResult send(StackChangeFlow flow, UploadPiece piece) {
    return flow.cli()
        .send(WorkloadApi.UPLOAD_BIND_SOURCE.call(piece).with(ApiParameters.STACK, flow.name()));
  }

  /** The manager's plan does not know that existing paths are updated. */
  DeployStackResult withSync(DeployStackResult plan) {
    return plan.withMounts(
        plan.mounts().stream()
            .map(mount ->
                mount.action() == BindMapping.Action.KEEP && flow.cli().isSet(SYNC)
                    ? new BindMapping(mount.source(), BindMapping.Action.UPLOAD, mount.path())
                    : mount)
            .toList());
  }
}
