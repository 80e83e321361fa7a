package org.personalcontainers.core.api.workload;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.personalcontainers.core.compose.database.DatabaseEngine;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.value.SortedCopies;

/** The messages with which a client imports a project from a Compose host. */
public final class ImportMessages {
  private ImportMessages() {}

  /**
   * The state of a stack's import.
   *
   * @param source absent unless an import is pending
   * @param exists whether the cluster has a stack of this name
   * @param pulling the images that a reachable node is still pulling
   * @param pullErrors the cause for each image that no node can pull
   * @param finishedAttempt the attempt that has copied the data of this stack
   */
  public record Status(
      Optional<String> source,
      boolean exists,
      List<ImageReference> pulling,
      SortedMap<String, String> pullErrors,
      Optional<String> finishedAttempt) {
    public Status {
      pulling = List.copyOf(pulling);
      pullErrors = SortedCopies.copy(pullErrors);
    }
  }

  /**
   * Begins an upload that replaces the content of a mount. Without a dump, the upload is the output
   * of an rsync client, whose input the client reads from the upload.
   *
   * @param isFile whether the mount is a single file
   * @param verifies whether rsync compares the content of all files, and not their times and sizes
   * @param bytes the free space that is needed
   */
  public record Copy(boolean isFile, boolean verifies, long bytes, Optional<Dump> dump) {}

  /**
   * The container that creates a database from the upload.
   *
   * @param directory the path of the mount in the container
   * @param owner the UID and GID of that directory, with a colon between them
   * @param command the entrypoint and its arguments
   */
  public record Dump(
      DatabaseEngine engine,
      ImageReference image,
      String user,
      String directory,
      String owner,
      List<String> environment,
      List<String> command) {
    public Dump {
      environment = List.copyOf(environment);
      command = List.copyOf(command);
    }

    /** Omits the environment, which has passwords. */
    @Override
    public String toString() {
      return "Dump[" + image + "]";
    }
  }

  /**
   * What rsync on the node has written since the last request.
   *
   * @param content in base64
   * @param ended whether rsync has exited
   */
  public record Output(String content, boolean ended) {}
}
