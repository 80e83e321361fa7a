package org.personalcontainers.transport.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.personalcontainers.fuzz.FuzzTarget;
import org.personalcontainers.fuzz.Fuzzer;
import org.personalcontainers.transport.identity.RemotePeer;

/** Mutated messages must be parsed, or rejected as malformed or truncated. */
class FuzzTest {
  private static final int ROUNDS = 3_000;
  private static final int MAX_BYTES = 2_000;
  private static final String[] DICTIONARY = {
    "\r\n",
    "\n",
    "\t",
    " ",
    ":",
    ";",
    "=",
    "&",
    "%00",
    "%",
    "?",
    "/",
    "/..",
    "\0",
    "+",
    "-1",
    "99999999999",
    "HTTP/1.1",
    "HTTP/2",
    "Content-Length: ",
    "Transfer-Encoding: chunked\r\n",
    "Expect: 100-continue\r\n",
    "Connection: close\r\n",
    "\r\n\r\n",
    "0\r\n\r\n",
    "ffffffff\r\n"
  };
  private static final Duration ANY = Duration.ofSeconds(1);
  private static final ServerLimits LIMITS =
      new ServerLimits(1, 1, 512, MAX_BYTES, MAX_BYTES, 4 * MAX_BYTES, ANY, ANY, ANY, ANY);

  private static final String[] REQUESTS = {
    "GET /v1/nodes/pi1?wait=25&hash=a%20b HTTP/1.1\r\nHost: pi1:7671\r\n\r\n",
    "POST /v1/steps HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\nConnection: close\r\n\r\nabcde",
    "PUT /%C3%A4 HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 0\r\n\r\n"
  };

  @Test
  void fuzzesRequests() {
    fuzz(
        "request",
        REQUESTS,
        bytes -> {
          ConnectionInput in = new ConnectionInput(new ByteArrayInputStream(bytes));
          HttpRequestReader.ParsedHead head =
              new HttpRequestReader(in, LIMITS, new RemotePeer.Anonymous()).readHead();
          RequestTarget target = head.target();
          // An accepted target must survive a round trip.
          assertEquals(target, RequestTarget.parse(target.toString()));
          assertTrue(head.length() <= MAX_BYTES);
          in.readExactly(head.length());
        });
  }

  @Test
  void targetsRoundTrip() {
    for (int seed = 0; seed < ROUNDS; seed++) {
      Random random = new Random(seed);
      RequestTarget target = RequestTarget.of("/" + word(random)).with(word(random), word(random));
      assertEquals(target, RequestTarget.parse(target.toString()), "seed " + seed);
    }
  }

  private static String word(Random random) {
    StringBuilder word = new StringBuilder("w");
    random
        .ints(random.nextInt(8), 32, 0xd000)
        .filter(
            character ->
                character != '/' && character != '\\' && !Character.isISOControl(character))
        .forEach(word::appendCodePoint);
    return word.toString();
  }

  @Test
  void readsFragmentedInput() throws IOException {
    byte[] all = new byte[20_000];
    new Random(3).nextBytes(all);
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      ConnectionInput in = new ConnectionInput(new FragmentedStream(all, random));
      int first = random.nextInt(all.length);
      byte[] head = in.readExactly(first);
      byte[] rest = in.readUpTo(1 << 20);
      assertEquals(all.length, head.length + rest.length, "seed " + seed);
      assertArrayEquals(java.util.Arrays.copyOfRange(all, first, all.length), rest);
    }
  }

  /** Returns data in random fragments, like a network. */
  private static final class FragmentedStream extends ByteArrayInputStream {
    private final Random random;

    FragmentedStream(byte[] all, Random random) {
      super(all);
      this.random = random;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
      return super.read(target, offset, 1 + random.nextInt(length));
    }
  }

  private static void fuzz(String name, String[] samples, FuzzTarget reader) {
    Fuzzer.of(FuzzTest.class, name, MalformedHttpException.class)
        .alsoExpecting(EOFException.class)
        .samples(samples)
        .dictionary(DICTIONARY)
        .run(reader);
  }
}
