/** Schedules backups, restores and restore tests, and reads the repository. */
package org.personalcontainers.manager.storage.backup;
