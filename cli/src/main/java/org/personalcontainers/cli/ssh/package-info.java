/** Runs commands on other machines with the ssh client of this one. */
package org.personalcontainers.cli.ssh;
