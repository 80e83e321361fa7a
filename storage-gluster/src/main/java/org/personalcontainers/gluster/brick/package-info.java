/** Reads the files and metadata of a brick directory, without Gluster. */
package org.personalcontainers.gluster.brick;
