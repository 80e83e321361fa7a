/** Attaches block volumes, and fences lost nodes from the bricks. */
package org.personalcontainers.agent.block;
