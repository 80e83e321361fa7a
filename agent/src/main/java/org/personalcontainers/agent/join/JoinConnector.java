package org.personalcontainers.agent.join;

import java.io.IOException;
import java.util.Optional;
import org.personalcontainers.core.value.AgentAddress;
import org.personalcontainers.core.value.IpAddress;

/** Opens connections to join servers. Methods block for a few seconds at most. */
interface JoinConnector {
  /** Connects to a server, resolving its host name again each time. */
  JoinConnection connect(AgentAddress contact) throws IOException;

  /** Returns this node's address on the route to the server, or empty if it has none yet. */
  Optional<IpAddress> localAddress(AgentAddress contact);
}
