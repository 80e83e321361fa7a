/**
 * The identifiers of volumes, bricks, peers, files and mounts, which operations, the status and the
 * ledger share.
 */
package org.personalcontainers.core.volume;
