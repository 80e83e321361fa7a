/** Image references, registry credentials and the registry requests that agents execute. */
package org.personalcontainers.core.image;
