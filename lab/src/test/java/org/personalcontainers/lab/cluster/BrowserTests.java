package org.personalcontainers.lab.cluster;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.personalcontainers.lab.Lab;
import org.personalcontainers.lab.real.Checkout;
import org.personalcontainers.lab.real.ChildJvm;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostPrerequisites;
import org.personalcontainers.lab.real.RealLab;

/**
 * Runs the Playwright tests in ui/tests against a lab.
 *
 * @param image an image that is loaded on all nodes
 * @param domain the domain of the app that runs the image
 */
record BrowserTests(RealLab lab, String image, String domain) {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** Runs one file, such as tests/cluster.spec.ts, and fails with its output if a test fails. */
  void run(String file) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Checkout.file("ui/npm.sh").toString(),
                "run",
                "test:browser",
                "--",
                file,
                "--global-timeout=" + TIMEOUT.toMillis())
            .redirectErrorStream(true);
    Map<String, String> environment = builder.environment();
    environment.put("PC_LAB", lab.name().toString());
    environment.put(
        "PC_LAB_COMMAND",
        new ObjectMapper().writeValueAsString(ChildJvm.command(Lab.class, List.of()).command()));
    environment.put("PC_CHROMIUM", chromium());
    environment.put("PC_IMAGE", image);
    environment.put("PC_DOMAIN", domain);
    if ("write".equals(System.getProperty("screenshots"))) {
      environment.put("PC_SCREENSHOTS", Checkout.file("docs/images").toString());
    }
    Process process = builder.start();
    try (BufferedReader reader = process.inputReader()) {
      String output = reader.lines().peek(System.out::println).collect(joining("\n"));
      assertEquals(0, process.waitFor(), () -> file + " failed:\n" + output);
    }
  }

  private static String chromium() {
    HostCommand find =
        HostCommand.of("sh", "-c", "command -v chromium || command -v chromium-browser");
    if (!find.run().ok()) {
      HostPrerequisites.ensureInstalled("chromium", "chromium");
    }
    return find.output();
  }
}
