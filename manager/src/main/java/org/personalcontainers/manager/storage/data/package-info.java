/** Moves and deletes named volumes and the directories of stacks. */
package org.personalcontainers.manager.storage.data;
