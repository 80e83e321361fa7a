package org.personalcontainers.manager.workload.source;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.api.workload.DeployStackRequest;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.ComposeFile;
import org.personalcontainers.core.compose.ComposeParseResult;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.RequiredFile;
import org.personalcontainers.core.compose.interpolation.EnvFileParser;
import org.personalcontainers.core.compose.project.ComposeProject;
import org.personalcontainers.core.compose.rendered.GzipCodec;
import org.personalcontainers.core.compose.variable.EnvParseResult;
import org.personalcontainers.core.compose.variable.VariableValues;
import org.personalcontainers.core.compose.yaml.ComposeYaml;
import org.personalcontainers.core.compose.yaml.DirectoryMounts;
import org.personalcontainers.core.compose.yaml.LocalBindRewriter;
import org.personalcontainers.core.value.InvalidValueException;
import org.personalcontainers.manager.control.request.ApiException;

/**
 * Builds the request that pcctl would send for one directory. It throws {@link ApiException} or
 * {@link InvalidValueException} if the files are invalid.
 *
 * @param known the values that the cluster supplies
 */
record SourceStackLoader(CommitFiles commit, LocalFilePath directory, VariableValues known) {
  private static final int MAX_MOUNTED_FILES = 100;

  /** Git needs such a file to keep an empty directory. */
  private static final Set<String> PLACEHOLDERS = Set.of(".gitkeep", ".gitignore", ".keep");

  DeployStackRequest load(String fileName) {
    VariableValues values = envFile();
    String text = text(LocalFilePath.of(fileName)).orElse("");
    String label = resolve(fileName).value();
    Optional<ComposeProject.Merged> merged = merge(fileName, text, values);
    if (merged.isPresent()) {
      text = merged.get().text();
      label += " (merged)";
      values = VariableValues.merge(values, merged.get().values());
    }
    ComposeFile file = parse(label, text, values);
    Optional<String> expanded = DirectoryMounts.expand(text, this::filesBelow);
    if (expanded.isPresent()) {
      text = expanded.get();
      label += " (expanded)";
      file = parse(label, text, values);
    }
    return new DeployStackRequest(
        label,
        text,
        values.byName(),
        files(file),
        Optional.of(binds(file)),
        Optional.of(DeployStackRequest.Compression.GZIP),
        Optional.empty());
  }

  private VariableValues envFile() {
    LocalFilePath path = resolve(".env");
    return switch (EnvFileParser.parse(
        path.value(), commit.read(path).orElse(new byte[0]), VariableValues.NONE)) {
      case EnvParseResult.Parsed(VariableValues values) -> values;
      case EnvParseResult.Invalid(var problems) -> throw ApiException.invalidStack(problems);
    };
  }

  private Optional<ComposeProject.Merged> merge(
      String fileName, String text, VariableValues values) {
    List<LocalFilePath> overrides =
        ComposeProject.overrideNames(fileName)
            .filter(name -> commit.find(resolve(name)).isPresent())
            .limit(1)
            .map(LocalFilePath::of)
            .toList();
    try {
      return ComposeProject.merge(LocalFilePath.of(fileName), text, overrides, this::text, values);
    } catch (ComposeProject.MergeException e) {
      throw ApiException.invalidStack(e.problems());
    }
  }

  private ComposeFile parse(String label, String text, VariableValues values) {
    return switch (ComposeYaml.parse(label, text, VariableValues.merge(values, known))) {
      case ComposeParseResult.Parsed(var file, _) -> file;
      case ComposeParseResult.Invalid(var problems) -> throw ApiException.invalidStack(problems);
    };
  }

  private SortedMap<LocalFilePath, String> files(ComposeFile file) {
    SortedMap<LocalFilePath, String> files = new TreeMap<>();
    for (RequiredFile required : file.requiredFiles()) {
      LocalFilePath path = resolve(required.path().value());
      Optional<byte[]> content = commit.read(path);
      if (content.isEmpty() && required.use() != RequiredFile.Use.OPTIONAL_ENVIRONMENT) {
        throw new InvalidValueException(
            path + " is not in the repository",
            "commit it, or use a cluster secret with external: true");
      }
      files.put(required.path(), GzipCodec.encode(content.orElse(new byte[0])));
    }
    return files;
  }

  private SortedMap<BindSourcePath, DeployStackRequest.BindSource> binds(ComposeFile file) {
    SortedMap<BindSourcePath, DeployStackRequest.BindSource> binds = new TreeMap<>();
    Set<BindSourcePath> writable = LocalBindRewriter.explicitlyWritable(file);
    for (BindSourcePath source : file.localBindSources()) {
      LocalFilePath path = resolve(source.value());
      Optional<GitClone.Entry> entry = find(source).filter(GitClone.Entry::isFile);
      if (!filesBelow(source).isEmpty() || (entry.isPresent() && writable.contains(source))) {
        throw new InvalidValueException(
            path + " comes from Git, so a service cannot write to it",
            "mount it as "
                + source
                + ":TARGET:ro, or remove it from the repository to keep data there");
      }
      if (entry
          .filter(
              it -> it.size() == 0 || it.size() > DeployStackRequest.BindSource.MAX_CONFIG_BYTES)
          .isPresent()) {
        throw new InvalidValueException(
            path + " cannot become a Docker config", "mount only files of 1 byte to 500 KB");
      }
      binds.put(
          source,
          new DeployStackRequest.BindSource(
              entry
                  .map(it ->
                      it.isExecutable()
                          ? DeployStackRequest.SourceType.EXECUTABLE_FILE
                          : DeployStackRequest.SourceType.FILE)
                  .orElse(DeployStackRequest.SourceType.NONE),
              entry.flatMap(_ -> commit.read(path)).map(GzipCodec::encode)));
    }
    return binds;
  }

  private List<String> filesBelow(BindSourcePath source) {
    List<String> names = new ArrayList<>();
    find(source)
        .filter(GitClone.Entry::isDirectory)
        .ifPresent(it -> collect(source, it, "", names));
    return names.stream().filter(name -> !name.endsWith("/")).toList();
  }

  private void collect(
      BindSourcePath source, GitClone.Entry parent, String prefix, List<String> names) {
    for (var child : commit.list(parent).entrySet()) {
      if (names.size() >= MAX_MOUNTED_FILES) {
        throw new InvalidValueException(
            source + " has more than " + MAX_MOUNTED_FILES + " files",
            "put them into an image, or copy them with pcctl stack cp");
      }
      if (child.getValue().isDirectory()) {
        names.add(prefix + child.getKey() + "/");
        collect(source, child.getValue(), names.getLast(), names);
      } else if (!PLACEHOLDERS.contains(child.getKey())) {
        names.add(prefix + child.getKey());
      }
    }
  }

  /** A source outside the repository is a directory for data, like one that does not exist. */
  private Optional<GitClone.Entry> find(BindSourcePath source) {
    return Optional.of(resolve(source.value()))
        .filter(path -> !path.isOutside())
        .flatMap(commit::find);
  }

  private Optional<String> text(LocalFilePath path) {
    return commit
        .read(resolve(path.value()))
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  private LocalFilePath resolve(String path) {
    return LocalFilePath.of(
        path.startsWith("/") || path.startsWith("~") ? path : directory + "/" + path);
  }
}
