/** Runs commands in the containers of this node, for pcctl stack exec. */
package org.personalcontainers.agent.exec;
