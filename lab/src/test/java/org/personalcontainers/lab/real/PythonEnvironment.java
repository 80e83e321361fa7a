package org.personalcontainers.lab.real;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A Python virtual environment that is cached in the build directory. */
public record PythonEnvironment(Path home) {
  /** Installs the pinned requirements, unless they are already installed. */
  public static PythonEnvironment install(String name, List<String> requirements)
      throws IOException, InterruptedException {
    Path home = Path.of("target", name).toAbsolutePath();
    PythonEnvironment environment = new PythonEnvironment(home);
    Path ready = home.resolve("ready");
    if (!Files.exists(ready) || !Files.readAllLines(ready).equals(requirements)) {
      environment.runChecked(
          Path.of("."), List.of("python3", "-m", "venv", "--clear", home.toString()));
      environment.run(
          home, "pip", Stream.concat(Stream.of("-q", "install"), requirements.stream()).toList());
      Files.write(ready, requirements);
    }
    return environment;
  }

  /** Runs an installed command and returns its output. Fails the test if the command fails. */
  public String run(Path directory, String executable, List<String> arguments)
      throws IOException, InterruptedException {
    return runChecked(
        directory,
        Stream.concat(
                Stream.of(home.resolve("bin").resolve(executable).toString()), arguments.stream())
            .toList());
  }

  private String runChecked(Path directory, List<String> command)
      throws IOException, InterruptedException {
    Path outputFile = Files.createTempFile("python", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(outputFile.toFile());
    // Some commands run other installed commands.
    builder
        .environment()
        .merge("PATH", home.resolve("bin").toString(), (path, bin) -> bin + ":" + path);
    builder.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "NO_COLOR", "1"));
    Process process = builder.start();
    try {
      assertTrue(process.waitFor(15, TimeUnit.MINUTES), () -> command + " timed out");
    } finally {
      process.destroyForcibly();
    }
    String output = Files.readString(outputFile);
    Files.delete(outputFile);
    assertEquals(0, process.exitValue(), () -> command + " printed: " + output);
    return output;
  }
}
