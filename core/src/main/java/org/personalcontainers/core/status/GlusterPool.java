package org.personalcontainers.core.status;

import java.util.SortedMap;
import org.personalcontainers.core.value.SortedCopies;
import org.personalcontainers.core.volume.PeerId;

/** The Gluster pool as reported by one member: its own UUID and its peers. */
public record GlusterPool(PeerId self, SortedMap<PeerId, GlusterPeer> peers) {
  public GlusterPool {
    peers = SortedCopies.copy(peers);
  }
}
