package org.personalcontainers.gluster.heal;

/**
 * Details from the last {@code heal info summary}.
 *
 * @param splitBrain the number of files in split-brain
 * @param healing whether a self-heal daemon was working on a file
 */
public record HealActivity(int splitBrain, boolean healing) {
  static final HealActivity NONE = new HealActivity(0, false);
}
