/** Stores stack revisions and their secrets, and validates, deploys, stops and removes stacks. */
package org.personalcontainers.manager.stack;
