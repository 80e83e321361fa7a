package org.personalcontainers.agent.system;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.personalcontainers.core.json.PendingUpdates;
import org.personalcontainers.core.operation.BackgroundJob;
import org.personalcontainers.core.process.CommandRunner;

/** Lists and installs package updates with packages.sh. */
public final class AptPackages {
  private static final List<String> INPUTS =
      List.of("/var/lib/dpkg/status", "/var/lib/apt/lists", "/run/reboot-required");

  private final CommandRunner runner;
  private List<Long> checkedInputs = List.of();
  private String pending = "";

  public AptPackages(CommandRunner runner) {
    this.runner = runner;
  }

  /** Runs apt only after a change, because that takes seconds. */
  public synchronized PendingUpdates pending() throws IOException {
    List<Long> inputs = INPUTS.stream().map(path -> new File(path).lastModified()).toList();
    if (!inputs.equals(checkedInputs)) {
      pending = run(Duration.ofMinutes(1), "check", true, "newest", 0);
      checkedInputs = inputs;
    }
    return PendingUpdates.decode(pending);
  }

  public PendingUpdates upgrade(BackgroundJob.UpgradePackages job) throws IOException {
    return PendingUpdates.decode(
        run(
            Duration.ofHours(6),
            job.installs() ? "install" : "download",
            job.work().upgradesOs(),
            job.work().upgradesProduct() ? job.version().orElse("newest") : "installed",
            job.schema()));
  }

  private String run(Duration timeout, String action, boolean withOs, String version, int schema)
      throws IOException {
    String script;
    try (InputStream file =
        Objects.requireNonNull(AptPackages.class.getResourceAsStream("packages.sh"))) {
      script = new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
    return runner
        .run(
            timeout,
            List.of(
                "bash",
                "-c",
                script,
                "packages.sh",
                action,
                String.valueOf(withOs),
                version,
                String.valueOf(schema)))
        .orThrow();
  }
}
