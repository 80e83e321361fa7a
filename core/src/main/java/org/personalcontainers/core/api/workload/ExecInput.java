package org.personalcontainers.core.api.workload;

import java.util.Base64;

/** A client's message to an exec session. A client sends them one at a time. */
public sealed interface ExecInput {
  /** Bytes for the command's standard input. */
  record Stdin(String base64) implements ExecInput {
    /** Its encoding fits the body limit of a client that uses a token. */
    public static final int MAX_BYTES = 180 * 1024;

    public Stdin {
      if (base64.length() > MAX_BYTES / 3 * 4) {
        throw new IllegalArgumentException("the input is larger than " + MAX_BYTES + " bytes");
      }
    }

    public static Stdin of(byte[] bytes) {
      return new Stdin(Base64.getEncoder().encodeToString(bytes));
    }

    /** Throws IllegalArgumentException if the encoding is invalid. */
    public byte[] bytes() {
      return Base64.getDecoder().decode(base64);
    }

    /** Omits the data, which may contain secrets. */
    @Override
    public String toString() {
      return "Stdin";
    }
  }

  /** The end of standard input. */
  record Eof() implements ExecInput {}

  /** The size of the terminal. */
  record Resize(int rows, int columns) implements ExecInput {
    public Resize {
      if (Math.min(rows, columns) < 1 || Math.max(rows, columns) > 0xffff) {
        throw new IllegalArgumentException("rows and columns must be between 1 and 65535");
      }
    }
  }

  /** Keeps an idle session open. */
  record KeepAlive() implements ExecInput {}

  /**
   * The response to a message.
   *
   * @param accepted false if the command has not read its earlier input yet; the client must then
   *     send the message again
   */
  record Result(boolean accepted) {}
}
