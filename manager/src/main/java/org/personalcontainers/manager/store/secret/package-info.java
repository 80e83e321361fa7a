/** Stores the values of secrets. */
package org.personalcontainers.manager.store.secret;
