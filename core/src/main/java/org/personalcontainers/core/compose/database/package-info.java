/** The database engines that the cluster knows, and how it dumps them. */
package org.personalcontainers.core.compose.database;
