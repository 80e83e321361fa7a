package org.personalcontainers.lab.contract;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.personalcontainers.acme.dns.ChallengeRecord;
import org.personalcontainers.acme.dns.WritableZone;

/**
 * Retries requests that get no response. A DNS request is a single packet, and on a busy machine
 * the server can stall for longer than the timeout.
 */
record RetryingZone(WritableZone zone) implements WritableZone {
  private static final int MAX_ATTEMPTS = 10;

  private interface Call {
    void run() throws IOException, InterruptedException;
  }

  @Override
  public void add(ChallengeRecord challenge) throws IOException, InterruptedException {
    retry(() -> zone.add(challenge));
  }

  @Override
  public void remove(ChallengeRecord challenge) throws IOException, InterruptedException {
    retry(() -> zone.remove(challenge));
  }

  @Override
  public boolean isPropagated(ChallengeRecord challenge) throws IOException, InterruptedException {
    AtomicBoolean visible = new AtomicBoolean();
    retry(() -> visible.set(zone.isPropagated(challenge)));
    return visible.get();
  }

  private static boolean isRejection(String message) {
    return message.contains("rejected the update of zone")
        || message.contains("is not signed with the TSIG key");
  }

  private static void retry(Call call) throws IOException, InterruptedException {
    for (int attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
      try {
        call.run();
        return;
      } catch (IOException e) {
        if (isRejection(String.valueOf(e.getMessage()))) {
          throw e;
        }
        System.out.println("retrying: " + e.getMessage());
      }
    }
    call.run();
  }

  @Override
  public List<String> read(String name, RecordType type) throws IOException, InterruptedException {
    List<String> values = new ArrayList<>();
    retry(() -> values.addAll(zone.read(name, type)));
    return values;
  }

  @Override
  public void write(String name, RecordType type, String value)
      throws IOException, InterruptedException {
    retry(() -> zone.write(name, type, value));
  }
}
