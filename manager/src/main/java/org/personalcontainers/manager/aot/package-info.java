/** The training run that builds the manager's AOT cache when its package is installed. */
package org.personalcontainers.manager.aot;
