package org.personalcontainers.manager.store.atomix;

/**
 * Called when this member cannot continue, because its disk failed or Atomix reached an unknown
 * state. The member cannot be trusted afterwards, so the process must exit immediately; a restart
 * reloads the data from disk. If the disk is full, the call is delayed until there is free space.
 * Can be called more than once, from any thread.
 */
@FunctionalInterface
public interface FatalErrorHandler {
  void onFatalError(String message, Throwable cause);
}
