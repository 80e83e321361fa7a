/** Users, their credentials and their roles. */
package org.personalcontainers.manager.access;
