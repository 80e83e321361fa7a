/** Validates and applies changes to cluster.yml, including the stacks that it declares. */
package org.personalcontainers.manager.cluster.spec;
