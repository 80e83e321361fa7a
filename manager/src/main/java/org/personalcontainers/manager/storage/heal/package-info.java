/** Heals volumes on request, and lists and resolves files in split-brain. */
package org.personalcontainers.manager.storage.heal;
