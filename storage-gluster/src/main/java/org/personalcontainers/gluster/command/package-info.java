/** Runs the gluster CLI, and parses its output. */
package org.personalcontainers.gluster.command;
