package org.personalcontainers.core.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImageReferenceTest {
  @ParameterizedTest
  @CsvSource({
    "nginx, docker.io, library/nginx, latest",
    "anna/blog:1.2, docker.io, anna/blog, 1.2",
    "index.docker.io/nginx:1, docker.io, library/nginx, 1",
    "localhost/blog, localhost, blog, latest",
    "Example.org:5000/team/blog, example.org:5000, team/blog, latest",
    "ghcr.io/a/b:v1@sha256:0123456789abcdef0123456789abcdef, ghcr.io, a/b, v1"
  })
  void splitsReferenceLikeDocker(String text, String registry, String repository, String tag) {
    ImageReference image = new ImageReference(text);
    assertEquals(
        List.of(registry, repository, tag),
        List.of(image.registry().value(), image.repository(), image.tag()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ghcr.io.example.org/blog",
        "ghcr.io:5000/blog",
        "example.org/ghcr.io/blog",
        "ghcr.io/../example.org/blog",
        "ghcr.io@example.org/blog",
        "ghcr.io"
      })
  void findsNoCredentialForAnotherHost(String image) {
    var login = new RegistryCredential(new RegistryHost("ghcr.io"), "anna", "secret", "1");
    assertEquals(Optional.of(login), RegistryCredential.find(List.of(login), "ghcr.io/a/b"));
    assertEquals(Optional.empty(), RegistryCredential.find(List.of(login), image));
  }
}
