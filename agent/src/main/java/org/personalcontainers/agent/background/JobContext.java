package org.personalcontainers.agent.background;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.personalcontainers.core.process.CommandRunner;

/** What the program of a background job can use. */
public interface JobContext {
  /** Reports progress in any unit. Cheap enough to call for every file. */
  void progress(long done, long total);

  /** Counts the work of a container's process as the job's own. */
  void includeProcess(long pid);

  /** While a daemon works for the job, it counts as active. The caller must limit that time. */
  void setDelegating(boolean value);

  CommandRunner runner();

  /** Runs a command without a practical time limit, and returns its output. Throws if it fails. */
  default String run(String... argv) throws IOException {
    return runner().run(Duration.ofDays(30), List.of(argv)).orThrow(Sandbox.program(argv));
  }
}
