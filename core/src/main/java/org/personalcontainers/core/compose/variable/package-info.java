/** The variables of a compose file, and their values. */
package org.personalcontainers.core.compose.variable;
