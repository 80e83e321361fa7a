package org.personalcontainers.agent.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.personalcontainers.agent.docker.stack.StackDaemonFixture;
import org.personalcontainers.core.image.ImageReference;
import org.personalcontainers.core.image.RegistryRequest;
import org.personalcontainers.core.image.RegistryResponse;

final class KnownImageTest extends StackDaemonFixture {
  private static final ImageReference IMAGE = new ImageReference("example.org/shop:1");
  private static final String LOCAL = "GET /images/example.org/shop:1/json";

  private RegistryResponse find() {
    return docker.execute(new RegistryRequest.FindKnown(IMAGE));
  }

  private RegistryResponse.Cause cause() {
    return assertInstanceOf(RegistryResponse.Failed.class, find()).cause();
  }

  @Test
  void findsLocalImage() {
    daemon.stub(LOCAL, 200, "{}");
    assertEquals(new RegistryResponse.Done(), find());
  }

  @Test
  void daemonErrorDoesNotMeanThatTheImageIsMissing() {
    daemon.stub(LOCAL, 500, "{\"message\":\"layer not found\"}");
    assertEquals(RegistryResponse.Cause.OTHER, cause());
  }

  /** Each inspection counts as a pull on Docker Hub. */
  @Test
  void remembersImageThatTheRegistryHas() {
    daemon.stub(LOCAL, 404, "{\"message\":\"No such image\"}");
    assertEquals(RegistryResponse.Cause.NOT_FOUND, cause());

    daemon.stub("GET /distribution/example.org/shop:1/json", 200, "{}");
    docker.execute(new RegistryRequest.Inspect(IMAGE, Optional.empty()));
    assertEquals(new RegistryResponse.Done(), find());
  }
}
