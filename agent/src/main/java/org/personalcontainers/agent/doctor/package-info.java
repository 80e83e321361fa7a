/** Runs the checks of {@code pcctl cluster doctor} on this node, and collects its support files. */
package org.personalcontainers.agent.doctor;
