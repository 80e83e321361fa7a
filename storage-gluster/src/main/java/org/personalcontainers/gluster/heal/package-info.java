/**
 * Everything that a node does about healing: it counts, starts and pauses heals, and repairs what
 * Gluster cannot heal. Most of this works around defects of GlusterFS, which
 * docs/development/gluster-workarounds.md lists.
 */
package org.personalcontainers.gluster.heal;
