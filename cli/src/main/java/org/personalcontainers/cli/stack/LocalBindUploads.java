package org.personalcontainers.cli.stack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.cli.change.ProgressDisplay;
import org.personalcontainers.cli.output.OutputFormat;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.ApplySpecResult;
import org.personalcontainers.core.api.BindMapping;
import org.personalcontainers.core.api.DeployStackResult;

/** The uploads that the plan of a deployment requires. */
record LocalBindUploads(
    StackChangeFlow flow, List<BindSourceUploader> uploaders, boolean unchanged) {
  /** Warns about the content that is not uploaded, and checks the content that is. */
  static LocalBindUploads prepare(
      StackChangeFlow flow, DeployStackResult plan, Optional<ComposeInput> compose) {
    List<BindSourceUploader> uploaders = new ArrayList<>();
    for (BindMapping mount : plan.mounts()) {
      switch (mount.action()) {
        case UPLOAD ->
            uploaders.add(
                BindSourceUploader.scan(
                    mount, new LocalBindSources(compose.orElseThrow(), flow.console())));
        case KEEP ->
            flow.console()
                .warn(
                    "%s is not uploaded because %s already exists\nChange the files there, or delete that path on a node and deploy again."
                        .formatted(mount.source(), mount.path().orElseThrow()));
        case CONFIG, CREATE -> {}
      }
    }
    return new LocalBindUploads(
        flow, uploaders, plan.outcome() == ApplySpecResult.Outcome.UNCHANGED);
  }

  /** Uploads everything. An interrupted upload creates nothing. */
  void run() {
    for (BindSourceUploader uploader : uploaders) {
      uploader.upload(
          piece ->
              flow.client()
                  .send(
                      ApiEndpoints.UPLOAD_BIND_SOURCE
                          .call(piece)
                          .with(ApiParameters.STACK, flow.name())),
          new ProgressDisplay(flow.console(), OutputFormat.of(flow.args())));
    }
    if (!uploaders.isEmpty() && unchanged) {
      flow.console()
          .warn(
              "running containers do not see the uploaded files\n"
                  + "To restart them, run: pcctl stack restart "
                  + flow.name());
    }
  }
}
