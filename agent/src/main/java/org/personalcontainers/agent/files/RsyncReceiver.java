package org.personalcontainers.agent.files;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Makes a mount equal to a directory or a file of a Compose host, as the server of rsync. The
 * options are fixed, and the client must have the same ones. Files change in place, which only the
 * stack of a pending import allows.
 */
record RsyncReceiver(FileScript.Place place, boolean isShared, boolean verifies)
    implements UploadReceiver {
  /** Every client since version 3.1.2 has the features that follow the dot. */
  private static final String RECEIVE =
      """
      rsync --server $argument -logDtpre.iLsfxC --delete --numeric-ids --inplace --modify-window=-1 . "$path" ||
      """;

  /**
   * A write in place changes all names of a file, although the app may have replaced only one. So
   * only the last pass creates hard links, and those of an interrupted one are deleted.
   */
  private static final String DRAFT =
      "find \"$path\" -type f -links +1 -delete\n"
          + RECEIVE
          + "case $? in 23 | 24) ;; *) exit 1 ;; esac";

  /** While the app runs, files can change or vanish as they are read, which only a draft allows. */
  @Override
  public FileScript start(BooleanSupplier isLate) throws IOException {
    return place.writing(
        verifies ? RECEIVE + "exit" : DRAFT,
        (verifies ? "--checksum --hard-links " : "") + (isShared ? "--fsync" : ""),
        isLate);
  }

  @Override
  public void complete(BooleanSupplier isLate) throws IOException, InterruptedException {
    place.run("sync --file-system .", "", isLate);
  }
}
