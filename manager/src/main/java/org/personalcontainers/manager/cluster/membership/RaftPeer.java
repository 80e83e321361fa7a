package org.personalcontainers.manager.cluster.membership;

import org.personalcontainers.manager.store.MemberAddress;
import org.personalcontainers.manager.store.MemberId;

/** A Raft member and its address. */
public record RaftPeer(MemberId member, MemberAddress address) {}
