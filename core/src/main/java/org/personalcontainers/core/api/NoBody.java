package org.personalcontainers.core.api;

/**
 * The request type of an endpoint without a body, and the response type of one that returns 204.
 */
public enum NoBody {
  INSTANCE
}
