package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.lab.real.PythonEnvironment;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNode;
import org.personalcontainers.lab.real.RealNodes;

/** Sends generated requests to a real manager, and checks the responses against openapi.json. */
@RealNodes(1)
class OpenApiOnNodeTest {
  private static final Path DOCUMENT = Path.of("../docs/reference/openapi.json").toAbsolutePath();
  private static final Path CONFIG =
      Path.of("src/test/resources/org/personalcontainers/lab/cluster/schemathesis.toml")
          .toAbsolutePath();
  private static final String SOCKET = "/run/personal-containers/manager.sock";

  @Test
  void managerConformsToTheDocumentThatItServes(RealLab lab, @TempDir Path directory)
      throws IOException, InterruptedException {
    PythonEnvironment python =
        PythonEnvironment.install("schemathesis", List.of("schemathesis==4.32.5"));
    RealNode node = lab.node("pi1");
    LabBootstrapper bootstrapper = LabBootstrapper.of(lab, "home", "pi1");
    bootstrapper.writeJoinFiles();
    bootstrapper.awaitJoinRequests();
    node.outputWithin(Duration.ofMinutes(5), "pcctl", "cluster", "bootstrap", "--yes");
    String served =
        node.output("curl", "-fsS", "--unix-socket", SOCKET, "http://manager/v1/openapi.json");
    assertEquals(Files.readString(DOCUMENT).strip(), served.strip());

    node.output("pcctl", "user", "add", "schemathesis", "--role", "admin");
    String created =
        node.output("pcctl", "token", "create", "--user", "schemathesis", "--output", "json");
    String token = created.replaceAll("(?s).*\"secret\": *\"([^\"]+)\".*", "$1");
    String url = "https://" + node.address() + ":7670";
    String authorization = "Authorization: Bearer " + token;
    python.run(
        directory,
        "schemathesis",
        List.of(
            "--config-file",
            CONFIG.toString(),
            "run",
            DOCUMENT.toString(),
            "--url",
            url,
            "--header",
            authorization));

    // Responses with status 401 also conform, so check that the token was accepted until the end.
    node.output("curl", "-fsSk", "-H", authorization, url + "/v1/cluster");
  }
}
