package org.personalcontainers.lab.drill.harness;

/** A failure scenario that runs on real nodes. */
public interface Drill {
  /** Returns the name used on the command line. */
  String name();

  /** Returns a one-line description for the list of drills. */
  String description();

  /** Returns the state that the drill needs at the start. */
  default InitialState initialState() {
    return InitialState.HEALTHY;
  }

  /** Returns the number of nodes in a temporary cluster for this drill. */
  default int nodes() {
    return 3;
  }

  /** The state that a drill needs at the start. */
  enum InitialState {
    /** A healthy cluster. */
    HEALTHY,
    /** Nodes that can be wiped. */
    BARE
  }

  /**
   * Runs the drill. A cluster that was healthy at the start is healthy at the end. Throws if
   * something did not recover or was lost.
   */
  void run(DrillContext context);
}
