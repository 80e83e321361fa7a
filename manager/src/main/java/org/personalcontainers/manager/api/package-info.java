/**
 * The manager's HTTP API: routes, authorizes and forwards requests, and binds endpoints to the
 * logic in other packages. docs/reference/api.md lists the endpoints.
 */
package org.personalcontainers.manager.api;
