/** The revision history of cluster.yml, with diffs and edits that preserve comments. */
package org.personalcontainers.manager.store.history;
