/** Runs the real-node tests and the drills in shards, and records their results. */
package org.personalcontainers.lab.shard;
