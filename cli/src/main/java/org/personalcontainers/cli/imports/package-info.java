/** Moves a project from a Docker Compose host into the cluster. See ADR 81. */
package org.personalcontainers.cli.imports;
