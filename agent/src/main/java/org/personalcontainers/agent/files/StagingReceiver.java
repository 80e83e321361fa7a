package org.personalcontainers.agent.files;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Receives a file or a tar archive in a temporary directory of the mount. The files get their final
 * names only when all of them are complete and on the disk.
 *
 * @param entry the top-level entry of an archive
 */
record StagingReceiver(UUID id, FileScript.Place place, boolean isShared, Optional<String> entry)
    implements UploadReceiver {
  /**
   * For a mounted file, the directory is in the stack's own, where no deployer can mount a name
   * with a tilde.
   */
  private static final String PREFIX = ".personal-containers-upload~";

  /** Also deletes what a power cut has left. */
  private static final String BEGIN =
      """
      [ -d "${path%/*}" ] || exit 44
      find . -maxdepth 1 -name '.personal-containers-upload~*' -mtime +6 -exec rm -rf {} +
      mkdir -m 700 "$stage"
      """;

  private static final String RECEIVE_ARCHIVE =
      """
      mkdir "$stage/in"
      tar --extract --numeric-owner --same-permissions --file=- --directory="$stage/in"
      cat > /dev/null
      """;

  private static final String RECEIVE_FILE =
      """
      dd of="$stage/in" conv=excl bs=128K status=none
      """;

  /**
   * As with cp, an entry that is copied to a directory goes into it. The app must keep its access
   * to a file that is replaced by itself, and to a directory in use that only gets more content.
   */
  private static final String SELECT_ENTRY =
      """
      source=$stage/in
      if [ "$argument" != . ]; then
        source=$source/$argument
        [ ! -d "$path" ] || path=$path/$argument
        [ -e "$source" ] || [ -L "$source" ] || fail "the archive does not have that entry"
        [ ! -f "$path" ] || [ ! -f "$source" ] || chown --reference="$path" "$source"
      elif [ -d "$path" ] && [ -n "$(find "$path" -mindepth 1 -maxdepth 1 ! -path "$stage" -print -quit)" ]; then
        chown --reference="$path" "$source"; chmod --reference="$path" "$source"
      fi
      """;

  /** The app must still be able to use a file that was edited or added. */
  private static final String SELECT_FILE =
      """
      source=$stage/in
      if [ -f "$path" ]; then
        chown --reference="$path" "$source"; chmod --reference="$path" "$source"
      else
        chown --reference="${path%/*}" "$source"; chmod 644 "$source"
      fi
      """;

  /** Docker would follow a link that has replaced the source of a bind mount. */
  private static final String REQUIRE_FILE =
      """
      [ -f "$source" ] && [ ! -L "$source" ] || fail "only a file can replace a mounted file"
      """;

  /** FUSE does not pass the synchronization of a whole file system on to the bricks. */
  private static final String SYNC_FILES =
      """
      find "$source" -type f -exec sync {} +
      """;

  /** Bricks ignore the sync of a directory. That of a new file also commits the earlier renames. */
  private static final String SYNC_RENAMES =
      """
      echo > "$stage/moved"; sync "$stage/moved"
      """;

  private static final String SYNC_FILE_SYSTEM =
      """
      sync --file-system .
      """;

  /** Merges directories with hard links, which copies no content. cp renames a link over a file. */
  private static final String MOVE =
      """
      if [ -d "$path" ] && [ -d "$source" ]; then
        cp --archive --link --force -T "$source" "$path"
      elif [ -d "$path" ]; then
        fail "a file cannot replace a directory"
      else
        mv -T "$source" "$path"
      fi
      """;

  private String inStage(String script) {
    return "stage=./" + PREFIX + id + "\n" + script;
  }

  @Override
  public FileScript start(BooleanSupplier isLate) throws IOException {
    return place.writing(
        inStage(BEGIN + (entry.isPresent() ? RECEIVE_ARCHIVE : RECEIVE_FILE)), "", isLate);
  }

  @Override
  public void complete(BooleanSupplier isLate) throws IOException, InterruptedException {
    String script =
        (entry.isPresent() ? SELECT_ENTRY : SELECT_FILE)
            + (place.isSingleFile() ? REQUIRE_FILE : "")
            + (isShared
                ? SYNC_FILES + MOVE + SYNC_RENAMES
                : SYNC_FILE_SYSTEM + MOVE + SYNC_FILE_SYSTEM);
    place.run(inStage(script), entry.orElse(""), isLate);
  }

  @Override
  public void cleanUp(BooleanSupplier isLate) throws IOException, InterruptedException {
    place.run(inStage("rm -rf \"$stage\""), "", isLate);
  }
}
