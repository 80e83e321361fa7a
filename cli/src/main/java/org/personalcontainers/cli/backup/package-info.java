/** The commands that make and restore backups. */
package org.personalcontainers.cli.backup;
