package org.personalcontainers.manager.store.events;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.personalcontainers.core.api.ClusterEvent;
import org.personalcontainers.core.api.monitoring.EventList;
import org.personalcontainers.core.json.JsonCodec;

/**
 * Writes stored events as server-sent events.
 *
 * @param canContinue checked before every write; the stream ends when it returns false
 * @param keepAlive the longest time without a write, and therefore without that check
 */
public record EventStream(
    EventLog eventLog,
    Predicate<ClusterEvent> filter,
    BooleanSupplier canContinue,
    Duration keepAlive) {
  private static final JsonCodec<ClusterEvent> CODEC = JsonCodec.of(ClusterEvent.class);

  /** Writes the events after an ID. Blocks until the stream ends or the manager shuts down. */
  public void write(long after, OutputStream out) throws IOException, InterruptedException {
    long last = after;
    for (Duration wait = Duration.ZERO;
        eventLog.await(last, wait) && canContinue.getAsBoolean();
        wait = keepAlive) {
      EventList list = eventLog.list(last, filter);
      for (ClusterEvent event : list.events()) {
        write(out, "id: " + event.id() + "\ndata: ");
        out.write(CODEC.write(event));
        write(out, "\n\n");
      }
      if (list.events().isEmpty()) {
        write(out, ": keep-alive\n\n");
      }
      out.flush();
      last = list.last();
    }
  }

  private static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(StandardCharsets.UTF_8));
  }
}
