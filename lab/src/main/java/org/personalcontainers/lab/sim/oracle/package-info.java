/** Decides whether a run has kept its invariants, and has converged. */
package org.personalcontainers.lab.sim.oracle;
