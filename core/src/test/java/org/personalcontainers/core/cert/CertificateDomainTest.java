package org.personalcontainers.core.cert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.InvalidValueException;

class CertificateDomainTest {
  private static final CertificateDomain WILDCARD =
      CertificateDomain.wildcard(new DomainName("example.org"));

  @Test
  void wildcardMatchesOneLabel() {
    assertTrue(WILDCARD.covers(new CertificateDomain("blog.example.org")));
    assertTrue(WILDCARD.covers(WILDCARD));
    for (String other :
        new String[] {"example.org", "a.b.example.org", "blog.example.net", "*.b.example.org"}) {
      assertFalse(WILDCARD.covers(new CertificateDomain(other)), other);
    }
    assertFalse(new CertificateDomain("blog.example.org").covers(WILDCARD));
  }

  @Test
  void domainOmitsWildcard() {
    assertEquals(new DomainName("example.org"), WILDCARD.domain());
    assertEquals("*.example.org", WILDCARD.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "*.org", "a.*.example.org", "**.example.org", "*.*.example.org", ""})
  void rejectsMisplacedWildcard(String value) {
    assertThrows(InvalidValueException.class, () -> new CertificateDomain(value));
  }
}
