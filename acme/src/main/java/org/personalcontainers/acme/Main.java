package org.personalcontainers.acme;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.json.JsonCodec;

/**
 * Reads one JSON request per line from stdin and writes one response per line to stdout, until the
 * input ends.
 */
public final class Main {
  private static final JsonCodec<AcmeRequest> REQUEST = JsonCodec.of(AcmeRequest.class);
  private static final JsonCodec<AcmeResponse> RESPONSE = JsonCodec.of(AcmeResponse.class);

  private Main() {}

  public static void main(String[] args) throws IOException {
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      AcmeRequest request = REQUEST.read(line.getBytes(StandardCharsets.UTF_8));
      out.println(new String(RESPONSE.write(AcmeClient.handle(request)), StandardCharsets.UTF_8));
    }
  }
}
