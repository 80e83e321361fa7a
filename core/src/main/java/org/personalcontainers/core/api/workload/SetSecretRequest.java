package org.personalcontainers.core.api.workload;

/**
 * The new value of a secret.
 *
 * @param content the value in base64
 */
public record SetSecretRequest(String content) {
  @Override
  public String toString() {
    return "SetSecretRequest[***]";
  }
}
