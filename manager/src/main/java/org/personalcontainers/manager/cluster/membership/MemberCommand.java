package org.personalcontainers.manager.cluster.membership;

import java.util.List;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.manager.store.encryption.EncryptionKeyring;
import org.personalcontainers.transport.agent.AgentEndpoints;

/**
 * A command from the leader to the manager of a node. All commands are idempotent.
 *
 * @param node the recipient; other managers reject the command
 */
public record MemberCommand(NodeName node, Action action) {
  public static final ApiEndpoint<MemberCommand, ManagerStatus> ENDPOINT =
      AgentEndpoints.memberCommand(MemberCommand.class, ManagerStatus.class);

  /** What the manager must do. */
  public sealed interface Action {}

  /** Only report its status. */
  public record Identify() implements Action {}

  /**
   * Join the Raft group.
   *
   * @param group the name of the group
   * @param address the address at which other members reach this node
   * @param certificate the certificate for the key that the manager reported, as PEM like the CA
   *     certificate
   * @param encryptionKeys the store's encryption keys
   */
  public record Join(
      String group,
      IpAddress address,
      List<RaftPeer> members,
      String certificate,
      String caCertificate,
      EncryptionKeyring.Keys encryptionKeys)
      implements Action {
    public Join {
      members = List.copyOf(members);
    }
  }

  /** Store these encryption keys in addition to its own. */
  public record StoreKeys(EncryptionKeyring.Keys encryptionKeys) implements Action {}

  /**
   * Delete its store and create a new key, so that it never rejoins as the same member.
   *
   * @param former the old member ID; a manager with another ID has already been reset
   */
  public record Reset(MemberId former) implements Action {}
}
