/** Access to the cluster state, the observations and the other managers. */
package org.personalcontainers.manager.control.state;
