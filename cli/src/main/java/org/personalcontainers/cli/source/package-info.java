/** The {@code pcctl source} commands. */
package org.personalcontainers.cli.source;
