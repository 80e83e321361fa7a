/**
 * What all endpoints of the manager API share. Each subject has a package with its endpoints and
 * messages.
 */
package org.personalcontainers.core.api;
