/** The drill that interrupts a bootstrap. */
package org.personalcontainers.lab.drill.bootstrap;
