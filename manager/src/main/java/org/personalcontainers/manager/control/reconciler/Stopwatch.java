package org.personalcontainers.manager.control.reconciler;

/** Measures the duration of operations for tracing. Thread-safe. */
public interface Stopwatch {
  /** A stopwatch that records nothing. */
  Stopwatch NOOP = (lane, name) -> () -> {};

  /**
   * Starts a span that runs until it is closed.
   *
   * @param lane the node or component that performs the operation
   */
  Span start(String lane, String name);

  /** A running measurement. */
  @FunctionalInterface
  interface Span extends AutoCloseable {
    @Override
    void close();
  }
}
