/** The command that copies files to and from the mounts of a stack. */
package org.personalcontainers.cli.files;
