/** The host checks and messages of {@code pcctl cluster doctor}, and its support bundle. */
package org.personalcontainers.core.doctor;
