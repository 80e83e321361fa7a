package org.personalcontainers.agent.server;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Supplier;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.RevokedKeys;
import org.personalcontainers.transport.identity.UnixGroups;

/**
 * Determines the permissions of a client from its certificate or Unix user.
 *
 * @param revokedKeys the revoked keys, which get no permissions
 */
public record AgentAuthorizer(UnixGroups groups, Supplier<RevokedKeys> revokedKeys) {
  private static final String ROOT_USER = "root";

  /** The Unix user of the manager on the same node. */
  private static final String MANAGER_USER = "pc-manager";

  /** The operations that a client can be allowed to perform. */
  public enum Permission {
    /** Read the node's status. */
    OBSERVE,
    /** Execute steps, run commands in containers, and read the journals and swarm join tokens. */
    EXECUTE,
    /** Read the routing information that Traefik uses, and the targets of Prometheus. */
    ROUTES,
    /** Read metrics. */
    METRICS,
    /** Run the checks and active probes of {@code pcctl cluster doctor}. */
    DIAGNOSE,
    /** Bootstrap a cluster on this node. */
    BOOTSTRAP,
    /** Read the join key, and claim and admit pending nodes. */
    ADMIT
  }

  Set<Permission> permissions(RemotePeer peer) {
    return switch (peer) {
      case RemotePeer.Certified certified ->
          revokedKeys.get().contains(certified.fingerprint())
              ? EnumSet.noneOf(Permission.class)
              : permissions(certified.role());
      case RemotePeer.LocalUser user -> permissions(user);
      case RemotePeer.Unauthenticated _, RemotePeer.Anonymous _ -> EnumSet.noneOf(Permission.class);
    };
  }

  /** User certificates get no permissions here, because the managers authorize users. */
  private static Set<Permission> permissions(CertificateRole role) {
    return switch (role) {
      case MANAGER ->
          EnumSet.of(
              Permission.OBSERVE, Permission.EXECUTE, Permission.METRICS, Permission.DIAGNOSE);
      case METRICS -> EnumSet.of(Permission.METRICS);
      case AGENT -> EnumSet.of(Permission.ROUTES);
      case USER, INGRESS -> EnumSet.noneOf(Permission.class);
    };
  }

  private Set<Permission> permissions(RemotePeer.LocalUser user) {
    if (user.user().equals(ROOT_USER)) {
      return EnumSet.allOf(Permission.class);
    }
    if (user.user().equals(MANAGER_USER)) {
      return EnumSet.of(Permission.OBSERVE, Permission.ADMIT);
    }
    return groups.isMember(user, UnixGroups.OPERATORS)
        ? EnumSet.of(
            Permission.OBSERVE, Permission.BOOTSTRAP, Permission.METRICS, Permission.DIAGNOSE)
        : EnumSet.noneOf(Permission.class);
  }
}
