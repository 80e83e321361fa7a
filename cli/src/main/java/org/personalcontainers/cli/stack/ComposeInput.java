package org.personalcontainers.cli.stack;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.personalcontainers.cli.client.Invocation;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.cli.command.CliOptions;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.workload.Catalogue;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.api.workload.WorkloadApi;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.compose.project.ComposeProject;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.core.value.StackName;

/**
 * A compose file and the directory that contains it.
 *
 * @param label the name used in error messages
 * @param directory the directory that relative paths are resolved against; if empty, no local file
 *     is read
 * @param defaultName the default stack name
 * @param mayReadOutsideDirectory false for a file from a pipe, which may be a download, and must
 *     not read files such as ~/.ssh/id_rsa
 * @param defaults the values of variables that nothing else sets
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record ComposeInput(
    String label,
    byte[] bytes,
    Optional<Path> directory,
    Optional<String> defaultName,
    Function<LocalFilePath, Optional<byte[]>> catalogueFiles,
    boolean mayReadOutsideDirectory,
    VariableValues defaults) {
  private ComposeInput(
      String label,
      byte[] bytes,
      Optional<Path> directory,
      Optional<String> defaultName,
      Function<LocalFilePath, Optional<byte[]>> catalogueFiles) {
    this(
        label,
        bytes,
        directory,
        defaultName,
        catalogueFiles,
        defaultName.isPresent(),
        VariableValues.NONE);
  }

  private ComposeInput(
      String label, byte[] bytes, Optional<Path> directory, Optional<String> defaultName) {
    this(label, bytes, directory, defaultName, path -> StackCatalogue.file(label, path));
  }

  /** Also the limit for a referenced file. Docker accepts no larger config. */
  static final int MAX_BYTES = 1024 * 1024;

  /**
   * Reads the first argument, which can also name an entry that was added to the cluster's
   * catalogue.
   */
  static ComposeInput of(Invocation cli) {
    String source = cli.findArgument(0).orElse(".");
    return InvalidValueException.ifValid(() -> new StackName(source))
        .filter(_ -> !Files.exists(Path.of(source)) && !StackCatalogue.contains(source))
        .flatMap(name ->
            StackCatalogueCommand.query(
                WorkloadApi.GET_CATALOGUE_FILES.with(ApiParameters.STACK, name), cli))
        .map(entry ->
            new ComposeInput(
                source,
                entry.text(Catalogue.Directory.COMPOSE).getBytes(StandardCharsets.UTF_8),
                Optional.empty(),
                Optional.of(source),
                entry::file))
        .orElseGet(() -> of(source, cli.console().in()));
  }

  static ComposeInput of(String source, InputStream standardInput) {
    if (ComposeDownloader.isUrl(source)) {
      return new ComposeDownloader().download(source);
    }
    try {
      return source.equals("-") ? fromStdin(standardInput) : fromDisk(source);
    } catch (NoSuchFileException e) {
      return fromCatalogue(source).orElseThrow(() -> notFound(source));
    } catch (InvalidPathException | IOException e) {
      throw CliException.invalidInput("cannot read " + source + ": " + e.getMessage());
    }
  }

  /** Wraps the compose file generated for an app. It references no local files. */
  public static ComposeInput ofApp(String label, byte[] bytes) {
    return new ComposeInput(label, bytes, Optional.empty(), Optional.empty());
  }

  /**
   * Wraps a downloaded file. Files that it references are not downloaded, and it must not read
   * local files.
   */
  static ComposeInput downloaded(String label, byte[] bytes, String path) {
    return new ComposeInput(
        label, bytes, Optional.empty(), defaultNameOf(Path.of(path).normalize()));
  }

  private static ComposeInput fromStdin(InputStream standardInput) throws IOException {
    byte[] bytes = readBounded("standard input", standardInput);
    return new ComposeInput("standard input", bytes, Optional.of(Path.of("")), Optional.empty());
  }

  private static ComposeInput fromDisk(String source) throws IOException {
    Path path = Path.of(source);
    return Files.isDirectory(path) ? fromDirectory(source, path) : of(source, path);
  }

  /**
   * A directory without a compose file does not shadow a catalogue stack. For example, this
   * project's checkout has a directory named core.
   */
  private static ComposeInput fromDirectory(String source, Path directory) throws IOException {
    for (String fileName : ComposeProject.FILE_NAMES) {
      if (Files.exists(directory.resolve(fileName))) {
        return of(directory.resolve(fileName).toString(), directory.resolve(fileName));
      }
    }
    return fromCatalogue(source).orElseThrow(() -> noComposeFile(source));
  }

  private static CliException noComposeFile(String source) {
    return CliException.invalidInput(
        "no compose file in "
            + source
            + ": looked for "
            + String.join(", ", ComposeProject.FILE_NAMES)
            + "\nSpecify the path of the file.");
  }

  private static ComposeInput of(String label, Path path) throws IOException {
    try (InputStream file = Files.newInputStream(path)) {
      byte[] bytes = readBounded(label, file);
      Path directory =
          Optional.ofNullable(path.toAbsolutePath().normalize().getParent()).orElse(path);
      return new ComposeInput(
          label, bytes, Optional.of(directory), defaultNameOf(path.toAbsolutePath().normalize()));
    }
  }

  /**
   * Returns the directory name for a conventional file name such as compose.yml, and otherwise the
   * file name without its extension.
   */
  private static Optional<String> defaultNameOf(Path path) {
    String file = String.valueOf(path.getFileName());
    Optional<Path> parent = Optional.ofNullable(path.getParent()).map(Path::getFileName);
    return ComposeProject.FILE_NAMES.contains(file)
        ? parent.map(Path::toString)
        : Optional.of(file.replaceFirst("\\.ya?ml$", ""));
  }

  static byte[] readBounded(String label, InputStream stream) throws IOException {
    byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw CliException.invalidInput(
          label
              + " exceeds the maximum compose file size of "
              + MAX_BYTES / 1024
              + " KB\n"
              + DeployStackRequest.TOO_LARGE_REMEDY);
    }
    return bytes;
  }

  private static Optional<ComposeInput> fromCatalogue(String source) {
    return StackCatalogue.find(source)
        .map(bytes -> new ComposeInput(source, bytes, Optional.empty(), Optional.of(source)));
  }

  private static CliException notFound(String source) {
    boolean isStackName = source.matches("[A-Za-z0-9_-]+");
    return CliException.invalidInput(
        "no such file: "
            + source
            + (isStackName
                ? ", and no built-in stack has that name\n"
                    + "Specify a compose file or its directory. To list built-in stacks, run:"
                    + " pcctl stack catalogue"
                : "; check the path"));
  }

  StackName name(Optional<String> explicitName) {
    String text =
        explicitName
            .or(this::defaultName)
            .orElseThrow(() ->
                CliException.invalidInput(
                    "a stack name is required\nSpecify one with --name NAME"));
    return CliOptions.parse(text, StackName::new, "Specify another name with --name NAME");
  }

  public String text() {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private CliException localFilesUnavailable(LocalFilePath path) {
    return CliException.invalidInput(
        label
            + " references "
            + path.display()
            + ", but a downloaded compose file cannot use local files\n"
            + "Save both files in one directory and deploy the compose file from there.");
  }

  /** Returns the file name and, if it can be found, the line that mentions the path. */
  private String locate(LocalFilePath path) {
    List<String> lines = text().lines().map(line -> line.replaceFirst("(^| )#.*", "")).toList();
    Pattern mention =
        Pattern.compile("(?<![\\w.-])" + Pattern.quote(path.value()) + "(?![\\w.:/-])");
    return IntStream.range(0, lines.size())
        .filter(index -> mention.matcher(lines.get(index)).find())
        .mapToObj(index -> label + ":" + (index + 1))
        .findFirst()
        .orElse(label);
  }

  /** Reads another file of the project. Returns empty if it does not exist. */
  Optional<String> findText(LocalFilePath path) {
    return Optional.of(path)
        .filter(it -> Files.exists(resolve(it)))
        .map(it ->
            new String(
                read(new RequiredFile(it, RequiredFile.Use.ENVIRONMENT)), StandardCharsets.UTF_8));
  }

  private Path resolve(LocalFilePath path) {
    Path parent = directory.orElseThrow(() -> localFilesUnavailable(path));
    if (path.isOutside() && !mayReadOutsideDirectory()) {
      throw CliException.invalidInput(
          locate(path)
              + " references "
              + path.display()
              + ", which is outside the current directory\n"
              + "Save the compose file and deploy it by its path.");
    }
    return path.value().startsWith("~/")
        ? Path.of(System.getProperty("user.home"), path.value().substring(2))
        : parent.resolve(path.value());
  }

  /** Reads a file that the compose file references, up to the size limit. */
  byte[] read(RequiredFile required) {
    LocalFilePath path = required.path();
    Optional<byte[]> builtIn = directory.isEmpty() ? catalogueFiles.apply(path) : Optional.empty();
    if (builtIn.isPresent()) {
      return builtIn.get();
    }
    Path file = resolve(path);
    try (InputStream stream = Files.newInputStream(file)) {
      byte[] content = readBounded(file.toString(), stream);
      return content;
    } catch (NoSuchFileException e) {
      if (required.use() == RequiredFile.Use.OPTIONAL_ENVIRONMENT) {
        return new byte[0];
      }
      throw CliException.invalidInput(
          locate(path)
              + " references "
              + path.display()
              + ", which does not exist\n"
              + "Create it, or correct the path. Relative paths start at the directory of "
              + label);
    } catch (IOException e) {
      throw CliException.invalidInput("cannot read " + file + ": " + e.getMessage());
    }
  }
}
