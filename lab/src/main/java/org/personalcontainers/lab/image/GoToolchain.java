package org.personalcontainers.lab.image;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.personalcontainers.lab.real.CommandResult;
import org.personalcontainers.lab.real.HostCommand;
import org.personalcontainers.lab.real.HostFiles;
import org.personalcontainers.lab.real.HostPrerequisites;
import org.personalcontainers.lab.real.LabException;

/** The host's Go toolchain, with its proxy settings and caches. */
record GoToolchain(Path program) {
  private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(45);
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(5);

  /** Common locations of manual installations, which root's PATH often omits. */
  private static final String DEFAULT_DIRECTORIES = "/usr/local/go/bin:/usr/lib/go/bin";

  static GoToolchain onHost() {
    HostPrerequisites.ensureInstalled("go", "golang-go");
    return find(System.getenv().getOrDefault("PATH", "") + ":" + DEFAULT_DIRECTORIES);
  }

  static GoToolchain find(String path) {
    return Stream.of(path.split(":"))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, "go"))
        .filter(Files::isExecutable)
        .findFirst()
        .map(GoToolchain::new)
        .orElseThrow(() ->
            new LabException(
                "this image is built from source, but Go was not found: install golang-go or a"
                    + " newer Go and add it to the PATH"));
  }

  void install(ImagePart.GoModule module, Path scratch, RootFileSystem tree) {
    install(module, Map.of(), scratch, tree);
  }

  /** Builds the module after replacing some of its files, which are given by relative path. */
  void install(
      ImagePart.GoModule module,
      Map<String, String> replacements,
      Path scratch,
      RootFileSystem tree) {
    Path source = scratch.resolve("module");
    HostFiles.createDirectory(source);
    // Build in a copy: the module cache is read-only, and replace directives apply only to the
    // main module.
    HostCommand.of("cp", "-rT", "--no-preserve=mode", download(module), source.toString())
        .runChecked();
    replacements.forEach((file, text) -> new RootFileSystem(source).write("/" + file, text));
    for (FileCopy copy : module.programs()) {
      Path built = scratch.resolve("built");
      build(module, source, copy.from(), built);
      tree.copy(built, copy.to());
    }
    module.files().forEach(file -> tree.copy(source.resolve(file.from()), file.to()));
    HostFiles.deleteTree(source);
  }

  private void build(ImagePart.GoModule module, Path source, String goPackage, Path to) {
    go(
            List.of("CGO_ENABLED=0"),
            List.of(
                "-C",
                source.toString(),
                "build",
                "-trimpath",
                "-buildvcs=false",
                "-tags=" + String.join(",", module.tags()),
                "-ldflags",
                module.linkerFlags(),
                "-o",
                to.toString(),
                goPackage))
        .withTimeout(BUILD_TIMEOUT)
        .runChecked();
  }

  /** Downloads the module, verifies its checksum against the recipe, and returns its directory. */
  private String download(ImagePart.GoModule module) {
    String coordinates = module.module() + "@" + module.version();
    CommandResult result =
        go(List.of(), List.of("mod", "download", "-json", coordinates))
            .withTimeout(DOWNLOAD_TIMEOUT)
            .run();
    if (!result.ok()) {
      throw new LabException(
          "go cannot download " + coordinates + ": " + result.errorSummary() + " " + result.text());
    }
    String sum = field(result.out(), "Sum");
    if (!sum.equals(module.sum())) {
      throw new LabException(
          "checksum mismatch for " + coordinates + ": got " + sum + "; the image was not built");
    }
    return field(result.out(), "Dir");
  }

  static String field(String json, String name) {
    try {
      return new ObjectMapper().readTree(json).required(name).asText();
    } catch (JsonProcessingException | IllegalArgumentException e) {
      throw new LabException(
          "field " + name + " is missing from the output of go mod download: " + json);
    }
  }

  /** Ignores the user's Go flags and workspace. */
  private HostCommand go(List<String> environment, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("env", "GOFLAGS=", "GOWORK=off"));
    command.addAll(environment);
    command.add(program.toString());
    command.addAll(arguments);
    return HostCommand.of(command);
  }
}
