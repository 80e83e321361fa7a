/** The faults that the health drill injects, and the findings that it expects. */
package org.personalcontainers.lab.drill.health;
