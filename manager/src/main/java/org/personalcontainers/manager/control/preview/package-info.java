/** Previews a change by running the planner repeatedly on the predicted results of its steps. */
package org.personalcontainers.manager.control.preview;
