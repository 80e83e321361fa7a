package org.personalcontainers.manager.workload.certificates;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.process.CommandRunner;
import org.personalcontainers.core.process.ProcessCommandRunner;

/**
 * Runs each ACME request in a child process, so that the ACME libraries use no memory in the
 * manager.
 */
public final class AcmeSubprocess implements AcmeGateway {
  private static final JsonCodec<AcmeRequest> REQUEST = JsonCodec.of(AcmeRequest.class);
  private static final JsonCodec<AcmeResponse> RESPONSE = JsonCodec.of(AcmeResponse.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String MAIN_CLASS = "org.personalcontainers.acme.Main";
  private static final int MAX_ERROR_LENGTH = 300;

  private static final List<String> LOW_MEMORY_FLAGS =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xss512k", "-Xmx48m");

  private final Path jars;
  private final List<String> flags;

  /**
   * Creates a gateway with the default JVM flags.
   *
   * @param jars the directory with the ACME client's jars
   */
  public AcmeSubprocess(Path jars) {
    this(jars, LOW_MEMORY_FLAGS);
  }

  /**
   * Creates a gateway.
   *
   * @param flags the JVM flags of the child process
   */
  public AcmeSubprocess(Path jars, List<String> flags) {
    this.jars = jars;
    this.flags = List.copyOf(flags);
  }

  @Override
  public AcmeResponse send(AcmeRequest request) throws InterruptedException {
    if (!Files.isDirectory(jars)) {
      return new AcmeResponse.Inconclusive(
          "ACME client not found in "
              + jars
              + ": reinstall the personal-containers-manager package");
    }
    String input = new String(REQUEST.write(request), StandardCharsets.UTF_8) + "\n";
    CommandRunner.Result result =
        new ProcessCommandRunner(javaCommand()).run(TIMEOUT, List.of(MAIN_CLASS), input);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return switch (result) {
      case CommandRunner.Exited(_, String stdout, String stderr) -> parse(stdout, stderr.strip());
      case CommandRunner.Failed failed ->
          new AcmeResponse.Inconclusive("the ACME client failed: " + failed.reason());
    };
  }

  /** The DNS clients are in the same jars. */
  public AddressUpdate.Result updateRecords(AddressUpdate request) {
    var result =
        new ProcessCommandRunner(javaCommand())
            .run(
                TIMEOUT,
                List.of("org.personalcontainers.acme.dns.AddressUpdater"),
                JsonCodec.of(AddressUpdate.class).writePretty(request));
    return switch (result) {
      case CommandRunner.Exited(int status, String json, _) when status == 0 ->
          JsonCodec.of(AddressUpdate.Result.class).read(json.getBytes(StandardCharsets.UTF_8));
      case CommandRunner.Exited exited ->
          new AddressUpdate.Result(
              new TreeMap<>(),
              Optional.of("the DNS client exited with status " + exited.exitCode()));
      case CommandRunner.Failed failed ->
          new AddressUpdate.Result(new TreeMap<>(), Optional.of(failed.reason()));
    };
  }

  private List<String> javaCommand() {
    List<String> arguments = new ArrayList<>();
    arguments.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    arguments.addAll(flags);
    arguments.addAll(List.of("-cp", jars + "/*"));
    return arguments;
  }

  private static AcmeResponse parse(String stdout, String stderr) {
    if (stdout.isEmpty()) {
      return new AcmeResponse.Inconclusive(
          "the ACME client exited without a response: "
              + stderr.substring(0, Math.min(stderr.length(), MAX_ERROR_LENGTH)));
    }
    try {
      return RESPONSE.read(stdout.getBytes(StandardCharsets.UTF_8));
    } catch (DecodeException e) {
      return new AcmeResponse.Inconclusive(
          "invalid response from the ACME client: " + e.getMessage());
    }
  }
}
