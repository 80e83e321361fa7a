package org.personalcontainers.agent.files;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Writes the content of one upload to a mount. Each program is killed when it is late. */
interface UploadReceiver {
  /** Starts the program that reads the upload. */
  FileScript start(BooleanSupplier isLate) throws IOException, InterruptedException;

  /** Runs when that program has succeeded. Returns when the files are on the disk. */
  void complete(BooleanSupplier isLate) throws IOException, InterruptedException;

  /** Runs at the end, also after a failure. */
  default void cleanUp(BooleanSupplier isLate) throws IOException, InterruptedException {}
}
