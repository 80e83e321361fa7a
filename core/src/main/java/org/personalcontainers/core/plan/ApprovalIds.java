package org.personalcontainers.core.plan;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.ledger.ApprovalId;
import org.personalcontainers.core.step.Step;
import org.personalcontainers.core.value.Digests;

/**
 * Derives approval IDs. An approval is bound to one step, including the IDs in it, and to one spec
 * revision. The ID hashes the JSON encoding of the step, which is stable across versions.
 */
public final class ApprovalIds {
  private static final JsonCodec<Step> STEPS = JsonCodec.of(Step.class);

  private ApprovalIds() {}

  public static ApprovalId idFor(Step step, long revision) {
    MessageDigest sha256 = Digests.sha256();
    sha256.update((revision + " ").getBytes(StandardCharsets.UTF_8));
    byte[] digest = sha256.digest(STEPS.write(step));
    return new ApprovalId(HexFormat.of().formatHex(digest, 0, 5));
  }
}
