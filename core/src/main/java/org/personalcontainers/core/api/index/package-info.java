/** The list of all endpoints. */
package org.personalcontainers.core.api.index;
