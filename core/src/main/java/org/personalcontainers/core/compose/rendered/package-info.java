/** A stack as it is sent to Docker, with its configs and secrets. */
package org.personalcontainers.core.compose.rendered;
