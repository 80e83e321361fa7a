package org.personalcontainers.transport.http;

import java.io.IOException;
import org.personalcontainers.transport.http.HttpConnector.ConnectFailedException;

/** Thrown if a request was not sent. It had no effect and can be retried. */
public sealed class RequestNotSentException extends IOException
    permits ConnectFailedException, UnexpectedPeerException {
  RequestNotSentException(String message, Throwable cause) {
    super(message, cause);
  }

  RequestNotSentException(String message) {
    super(message);
  }
}
