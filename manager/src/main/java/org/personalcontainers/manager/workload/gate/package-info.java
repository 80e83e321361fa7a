/** The health gate: watches a deployment, and rolls it back if it fails. */
package org.personalcontainers.manager.workload.gate;
