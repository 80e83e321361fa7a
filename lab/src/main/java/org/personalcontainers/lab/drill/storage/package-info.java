/** The drills of volumes and databases. */
package org.personalcontainers.lab.drill.storage;
