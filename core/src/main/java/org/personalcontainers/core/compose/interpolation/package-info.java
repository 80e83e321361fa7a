/** Reads .env files, and replaces the variables in a compose file. */
package org.personalcontainers.core.compose.interpolation;
