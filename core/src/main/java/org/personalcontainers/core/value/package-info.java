/** Validated names, addresses, paths and schedules, which all other packages share. */
package org.personalcontainers.core.value;
