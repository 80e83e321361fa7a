/** The endpoints and messages for volumes, shares and backups. */
package org.personalcontainers.core.api.storage;
