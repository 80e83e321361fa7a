package org.personalcontainers.core.spec.tree;

/**
 * An error in a file.
 *
 * @param line the 1-based line
 * @param column the 1-based column, in characters
 * @param path the path of the value; the root if the error concerns the whole file
 * @param message a description of the error, without a final period
 * @param remedy how to fix the error, without a final period
 */
public record FileProblem(
    String file, int line, int column, KeyPath path, String message, String remedy) {
  public FileProblem {
    message = onOneLine(message);
    remedy = onOneLine(remedy);
  }

  /** Removes control characters, so that file content cannot corrupt a terminal or a log line. */
  private static String onOneLine(String text) {
    return text.replaceAll("\\p{Cntrl}", " ");
  }

  /** Returns the position and the message, and the remedy on a second line. */
  public String withRemedyLine() {
    return located() + "\n" + remedy;
  }

  /** Uses the format of compiler errors, so that editors can jump to the position. */
  @Override
  public String toString() {
    return located() + "; " + remedy;
  }

  private String located() {
    String keys = path.isRoot() ? "" : path + ": ";
    return file + ":" + line + ":" + column + ": " + keys + message;
  }
}
