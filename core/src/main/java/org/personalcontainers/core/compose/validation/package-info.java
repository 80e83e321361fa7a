/** The checks of a compose file that need nothing but the file. */
package org.personalcontainers.core.compose.validation;
