/** The endpoints and messages for stacks, apps, images, secrets and Git sources. */
package org.personalcontainers.core.api.workload;
