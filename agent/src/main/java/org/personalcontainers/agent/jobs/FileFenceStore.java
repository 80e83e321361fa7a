package org.personalcontainers.agent.jobs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.personalcontainers.core.json.DecodeException;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.step.Fence;
import org.personalcontainers.transport.disk.DurableFile;
import org.personalcontainers.transport.disk.IoErrorText;

/** Stores the highest fence in a small file that is replaced atomically. */
public final class FileFenceStore implements FenceStore {
  private static final JsonCodec<StoredFence> CODEC = JsonCodec.stored(StoredFence.class);

  private final DurableFile file;
  private Optional<SignedFence> highest = Optional.empty();
  private Optional<String> problem = Optional.empty();

  /**
   * The file format.
   *
   * @param signature empty if the fence was received without a signature
   */
  public record StoredFence(long epoch, long term, long revision, Optional<String> signature) {
    public StoredFence {
      Fence _ = new Fence(epoch, term, revision);
    }

    static StoredFence of(SignedFence signed) {
      Fence fence = signed.fence();
      return new StoredFence(fence.epoch(), fence.term(), fence.revision(), signed.signature());
    }

    SignedFence toSignedFence() {
      return new SignedFence(new Fence(epoch, term, revision), signature);
    }
  }

  private FileFenceStore(DurableFile file) {
    this.file = file;
  }

  public static FileFenceStore open(Path file) {
    return open(new DurableFile(file));
  }

  static FileFenceStore open(DurableFile file) {
    FileFenceStore fenceStore = new FileFenceStore(file);
    fenceStore.load();
    return fenceStore;
  }

  /**
   * An unreadable file is not treated as empty, because the agent would then accept steps from any
   * former leader.
   */
  private void load() {
    try {
      highest = file.read().map(CODEC::read).map(StoredFence::toSignedFence);
    } catch (IOException | DecodeException e) {
      problem =
          Optional.of(
              "cannot read the last known leader from %s (%s), so the agent rejects all steps; make sure that no former manager is still running, then delete the file and restart the agent"
                  .formatted(file.path(), IoErrorText.of(e)));
    }
  }

  @Override
  public synchronized CheckResult check(SignedFence signed) {
    if (problem.isPresent()) {
      return new Unavailable(problem.get());
    }
    Optional<Fence> current = highest();
    if (current.filter(signed.fence()::isSupersededBy).isPresent()) {
      return new Superseded(current.get());
    }
    return current.equals(Optional.of(signed.fence())) && !addsSignature(signed)
        ? new Accepted()
        : persist(signed);
  }

  /** Step requests carry no signature. The next observation request adds it. */
  private boolean addsSignature(SignedFence signed) {
    return signed.signature().isPresent() && highest.flatMap(SignedFence::signature).isEmpty();
  }

  /** After a failed write the file's content is unknown, so the next call writes it again. */
  private CheckResult persist(SignedFence signed) {
    try {
      file.write(CODEC.write(StoredFence.of(signed)));
      highest = Optional.of(signed);
      return new Accepted();
    } catch (IOException e) {
      return new Unavailable("cannot write " + file.path() + ": " + IoErrorText.of(e));
    }
  }

  @Override
  public synchronized Optional<SignedFence> highestSigned() {
    return highest;
  }

  @Override
  public synchronized Optional<String> problem() {
    return problem;
  }
}
