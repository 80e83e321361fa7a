package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.lab.cluster.CommitLog.Writer;
import org.personalcontainers.lab.real.Await;

class CommitLogTest {
  @Test
  void keepsHighestCommitOfEachWriter() throws IOException {
    String reports =
        "committed db a 12\ncommitted db a 1\nwal\ncommitted x c 9\ncommitted db b 3\n";
    try (CommitLog log = new CommitLog("127.0.0.1");
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), log.port())) {
      socket.getOutputStream().write(reports.getBytes(StandardCharsets.UTF_8));

      Await.until(Duration.ofMinutes(1), "both writers", () -> log.writers("db").size() == 2);

      assertEquals(List.of(12L, 3L), log.writers("db").stream().map(Writer::commits).toList());
    }
  }

  @ParameterizedTest
  @CsvSource({"a|5|5, 0", "a|6|6, 0", "a|4|4, 1", "a|5|6, 1", "b|5|5, 1", "'', 1"})
  void reportsMissingRowsAndGapsButNotUnacknowledgedRows(String stored, int losses) {
    Writer writer = new Writer("db", "a", "10.0.0.1", 5, 0, 0);

    assertEquals(losses, CommitLog.losses(List.of(writer), stored).size());
  }
}
