/** The {@code pcctl image} commands. */
package org.personalcontainers.cli.image;
