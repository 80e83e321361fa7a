/** The drills that run a cluster under load for a long time. */
package org.personalcontainers.lab.drill.load;
