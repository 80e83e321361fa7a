package org.personalcontainers.agent.gluster;

import java.io.IOException;
import java.util.Optional;
import org.personalcontainers.agent.system.NodeFileSystem;
import org.personalcontainers.agent.system.SystemdClient;

/**
 * Installs the script that runs before each start of glusterd. glusterd does not sync its files, so
 * some can be empty after a power cut.
 *
 * <ul>
 *   <li>With an incomplete volume definition, or an empty file for a peer that has a brick,
 *       glusterd never starts again. The script moves such a volume aside, and glusterd fetches it
 *       from its peers once they are connected.
 *   <li>Without the client volfiles, no client can mount a volume from this node.
 * </ul>
 */
record GlusterdPreStartScript(NodeFileSystem files) {
  /** Next to the drop-in that references it. */
  private static final String PATH =
      SystemdClient.UNIT_DIRECTORY + "glusterd.service.d/personal-containers-before.sh";

  static final String COMMAND = "/bin/sh " + PATH;

  private static final String SCRIPT =
      """
      # Written by the Personal Containers agent; changes are overwritten.
      cd /var/lib/glusterd || exit

      # Restore empty peer files from the host name in a brick file. A peer without bricks was just probed: remove it.
      for peer in $(find peers -type f -empty); do
          id=${peer#peers/}
          host=$(grep -hsx -A 9 "uuid=$id" vols/*/bricks/* | sed -n 's/^hostname=//p' | head -n 1)
          if [ -n "$host" ]; then
              printf 'uuid=%s\\nstate=3\\nhostname1=%s\\n' "$id" "$host" > "$peer"
          else
              rm "$peer"
          fi
      done

      is_complete() {
          [ -s "$1/info" ] || return
          sed -n 's/^brick-[0-9]*=//p' "$1/info" | while read -r brick; do
              [ -s "$1/bricks/$brick" ] || exit 1
          done
      }

      # Move incomplete volumes aside. Stop their bricks too, because glusterd would no longer know their ports.
      for volume in vols/*; do
          if [ -d "$volume" ] && ! is_complete "$volume"; then
              pkill -f -- "--volfile-id ${volume#vols/}[.]"
              mkdir -p unreadable
              mv "$volume" "$(mktemp -d unreadable/XXXXXX)"
          fi
      done

      # Regenerate the volfiles. glusterd exits when it has written them.
      # shellcheck disable=SC2086 # word splitting is intended
      glusterd $GLUSTERD_OPTIONS --xlator-option '*.upgrade=on' -N
      """;

  boolean isInstalled() throws IOException {
    return files.read(PATH).equals(Optional.of(SCRIPT));
  }

  void write() throws IOException {
    files.write(PATH, SCRIPT);
  }
}
