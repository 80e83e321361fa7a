/** Merges the files of a Compose project into the one file that is deployed. */
package org.personalcontainers.core.compose.project;
