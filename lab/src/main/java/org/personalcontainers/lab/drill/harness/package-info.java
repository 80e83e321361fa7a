/** What drills share: their context, the writers whose data they verify, and probes. */
package org.personalcontainers.lab.drill.harness;
