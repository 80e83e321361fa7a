package org.personalcontainers.manager.control.reconciler;

/** Formats unexpected exceptions for messages that users read. */
public final class InternalErrors {
  private InternalErrors() {}

  /** Returns the exception's message, or the name of its type if it has none. */
  public static String describe(Throwable failure) {
    String message = failure.getMessage();
    return message == null ? failure.getClass().getSimpleName() : message;
  }
}
