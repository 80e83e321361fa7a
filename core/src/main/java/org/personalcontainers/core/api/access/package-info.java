/** The endpoints and messages for users, tokens and sessions. */
package org.personalcontainers.core.api.access;
