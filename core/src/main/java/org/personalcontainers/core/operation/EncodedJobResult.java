package org.personalcontainers.core.operation;

/**
 * The result of a job as it is stored and sent. Only the codecs in {@code JobResults} read and
 * write it. It is part of every node status, so it must be small.
 */
public record EncodedJobResult(String value) {
  /** The result of a job that only has an effect. */
  public static final EncodedJobResult NONE = new EncodedJobResult("");
}
