package org.personalcontainers.lab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.personalcontainers.lab.real.LabException;
import org.personalcontainers.lab.real.RealNode;

/**
 * Requests the status and the plan once per second on each manager node, through pcctl and directly
 * through the API.
 */
record StatusLoad(Duration duration) {
  private static final Duration GRACE = Duration.ofMinutes(2);
  private static final String SCRIPT =
      """
      api='curl -sf -m 10 --unix-socket /run/personal-containers/manager.sock http://manager'
      end=$(($(date +%s) + $1)) succeeded=0 failed=0
      while [ "$(date +%s)" -lt "$end" ]; do
        for request in 'pcctl cluster status' 'pcctl cluster plan' "$api/v1/status" "$api/v1/cluster"; do
          # pcctl also fails if the cluster is not healthy, but then it still prints its result.
          if [ -n "$($request 2>/dev/null)" ]; then succeeded=$((succeeded + 1)); else failed=$((failed + 1)); fi
        done
        sleep 1
      done
      echo "$succeeded requests succeeded, $failed failed"
      """;

  /** Blocks for the duration and returns one summary per node. */
  List<String> run(List<RealNode> nodes) {
    List<Future<String>> results = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      nodes.forEach(node -> results.add(threads.submit(() -> node + ": " + runLoad(node))));
    }
    return results.stream().map(StatusLoad::await).toList();
  }

  private String runLoad(RealNode node) {
    String seconds = Long.toString(duration.toSeconds());
    return node.outputWithin(duration.plus(GRACE), "sh", "-c", SCRIPT, "sh", seconds);
  }

  private static String await(Future<String> result) {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw new LabException("the load generator failed: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while generating load", e);
    }
  }
}
