/**
 * The YAML tree of a compose file: reading, editing and printing it, and reporting problems in it.
 */
package org.personalcontainers.core.compose.document;
