/** The endpoints and messages for cluster.yml, plans, approvals and operations. */
package org.personalcontainers.core.api.control;
