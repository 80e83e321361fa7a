/** Prepares the host for Gluster: brick directories, the glusterd unit and TLS. */
package org.personalcontainers.agent.gluster;
