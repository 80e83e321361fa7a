/** The drills in which nodes, managers or the network fail. */
package org.personalcontainers.lab.drill.node;
