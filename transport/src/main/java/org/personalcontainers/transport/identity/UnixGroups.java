package org.personalcontainers.transport.identity;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.List;
import java.util.Objects;

/**
 * Looks up group membership in a file such as /etc/group. The file is read on every call, so
 * changes apply without a restart. Groups that exist only in a directory service are not found.
 */
public record UnixGroups(Path file) {
  /** The group whose members can use pcctl on a node. */
  public static final String OPERATORS = "pcctl";

  private static final int MEMBERS_FIELD = 3;
  private static final long MAX_BYTES = 1 << 20;

  /** Checks the primary group and the group's member list. An unreadable file has no members. */
  public boolean isMember(RemotePeer.LocalUser user, String group) {
    return user.group().equals(group) || isListed(user.user(), group);
  }

  private boolean isListed(String user, String group) {
    try {
      return Files.size(file) <= MAX_BYTES
          && Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
              .map(line -> line.split(":", -1))
              .anyMatch(fields -> lists(fields, user, group));
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean lists(String[] fields, String user, String group) {
    return fields.length > MEMBERS_FIELD
        && fields[0].equals(group)
        && List.of(fields[MEMBERS_FIELD].split(",", -1)).contains(user);
  }

  /**
   * Gives a socket to the operators' group. If that does not exist, only root can use the socket.
   */
  public static void grantToOperators(Path socket) throws IOException {
    try {
      var operators =
          socket
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByGroupName(OPERATORS);
      Objects.requireNonNull(Files.getFileAttributeView(socket, PosixFileAttributeView.class))
          .setGroup(operators);
    } catch (UserPrincipalNotFoundException e) {
      return;
    }
  }
}
