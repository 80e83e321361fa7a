package org.personalcontainers.core.api.workload;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.personalcontainers.core.compose.BindSourcePath;
import org.personalcontainers.core.compose.LocalFilePath;
import org.personalcontainers.core.compose.variable.VariableName;
import org.personalcontainers.core.compose.variable.VariableValue;
import org.personalcontainers.core.value.SortedCopies;

/**
 * A request to deploy a stack.
 *
 * @param file the name of the compose file in error messages
 * @param text the content of the compose file
 * @param values the values of its variables
 * @param files the local files that it references, in base64
 * @param binds what the client has at each bind mount source that is not an absolute path
 * @param compression applied to the content of each file before base64
 * @param app true if the text describes an app, which pcctl app update can change
 */
public record DeployStackRequest(
    String file,
    String text,
    SortedMap<VariableName, VariableValue> values,
    SortedMap<LocalFilePath, String> files,
    Optional<SortedMap<BindSourcePath, BindSource>> binds,
    Optional<Compression> compression,
    Optional<Boolean> app) {
  /** The limit for all files of a stack before compression. */
  public static final int MAX_FILE_BYTES = 8 * 1024 * 1024;

  /**
   * The limit for a whole stack after compression, in base64. It must fit into one step request.
   */
  public static final int MAX_COMPRESSED_BYTES = 800_000;

  /** The remedy for a stack that exceeds a limit. */
  public static final String TOO_LARGE_REMEDY =
      "put large files in a directory and mount that, such as ./files:/files; it is uploaded to the"
          + " cluster volume";

  public DeployStackRequest {
    values = SortedCopies.copy(values);
    files = SortedCopies.copy(files);
    binds = binds.map(SortedCopies::copy);
  }

  /** For uncompressed files and no local bind mounts. */
  public DeployStackRequest(
      String file,
      String text,
      SortedMap<VariableName, VariableValue> values,
      SortedMap<LocalFilePath, String> files) {
    this(file, text, values, files, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** For a text without local files. */
  public DeployStackRequest(
      String file, String text, SortedMap<VariableName, VariableValue> values, boolean app) {
    this(file, text, values, new TreeMap<>(), Optional.empty(), Optional.empty(), Optional.of(app));
  }

  public boolean isApp() {
    return app.orElse(false);
  }

  public enum Compression {
    GZIP
  }

  /**
   * The source of a bind mount on the client's machine.
   *
   * @param content the content of a file that can become a config, encoded like the other files
   */
  public record BindSource(SourceType type, Optional<String> content) {
    /** The limit for configs in older Docker versions. */
    public static final int MAX_CONFIG_BYTES = 500_000;

    @Override
    public String toString() {
      return "BindSource[" + type + "]";
    }
  }

  public enum SourceType {
    /** The source does not exist, or is an empty directory. */
    NONE,
    DIRECTORY,
    FILE,
    EXECUTABLE_FILE
  }

  /** Omits the content, which may contain secrets. */
  @Override
  public String toString() {
    return "DeployStackRequest[" + file + "]";
  }
}
