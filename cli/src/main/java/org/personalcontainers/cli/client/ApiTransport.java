package org.personalcontainers.cli.client;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.personalcontainers.core.api.monitoring.ClusterStatus;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ClientResponse;
import org.personalcontainers.transport.http.StreamedResponse;

/** Delivers API requests to a daemon. */
interface ApiTransport {
  /** Returns the name of the server for use in messages. */
  String name();

  /** Returns the option that makes another command use the same server, or an empty string. */
  String contextOption();

  /** Sends a request like {@link BoundedHttpClient#call(String, String, byte[], Duration)}. */
  ClientResponse call(String method, String path, byte[] body, Duration timeout) throws IOException;

  /** Sends a request for a streamed response. */
  StreamedResponse stream(String method, String path, byte[] body, Duration timeout)
      throws IOException;

  /** Called with every cluster status that the client receives. */
  void updateManagers(ClusterStatus status);

  void close();

  /** Sends all requests to a single daemon. */
  record Direct(String name, BoundedHttpClient httpClient) implements ApiTransport {
    @Override
    public String contextOption() {
      return "";
    }

    @Override
    public ClientResponse call(String method, String path, byte[] body, Duration timeout)
        throws IOException {
      return httpClient.call(method, path, body, timeout);
    }

    @Override
    public StreamedResponse stream(String method, String path, byte[] body, Duration timeout)
        throws IOException {
      return httpClient.stream(method, path, Map.of(), body, timeout);
    }

    @Override
    public void updateManagers(ClusterStatus status) {}

    @Override
    public void close() {
      httpClient.close();
    }
  }
}
