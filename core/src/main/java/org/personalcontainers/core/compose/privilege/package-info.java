/** Finds the settings that only an admin can deploy. */
package org.personalcontainers.core.compose.privilege;
