package org.personalcontainers.manager.cluster.spec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.personalcontainers.core.acme.AddressUpdate;
import org.personalcontainers.core.spec.DynamicDnsSpec;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.SecretName;
import org.personalcontainers.manager.api.StackApiFixture;
import org.personalcontainers.manager.store.secret.SecretRepository;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerResponse;

/** The cluster has three nodes. {@code DomainOnNodeTest} covers the real DNS clients. */
class DomainServiceTest {
  private static final String DOMAIN = "domain: 'home.duckdns.org'";
  private static final String COMPLETE =
      DOMAIN + ", credential: 'first', email: 'me@example.org', vip: '192.168.1.10'";

  private final StackApiFixture stacks = new StackApiFixture();

  @BeforeEach
  void acceptEveryToken() {
    stacks
        .users()
        .fixture()
        .setDnsProvider(_ -> new AddressUpdate.Result(new TreeMap<>(), Optional.empty()));
  }

  /** Sends a JSON object whose names are not quoted. */
  private void assertResponse(int status, String text, String fields) throws InterruptedException {
    String json =
        ("{overwrite: false, " + fields + "}").replaceAll("(\\w+): ", "'$1': ").replace('\'', '"');
    ServerResponse response =
        stacks.call(
            "PUT", RequestTarget.of("/v1/spec/domain"), json.getBytes(StandardCharsets.UTF_8));
    String body = new String(response.body(), StandardCharsets.UTF_8);
    assertEquals(status, response.status(), body);
    assertTrue(body.contains(text), body);
  }

  private IngressSpec ingress() {
    return stacks.cluster().state().orElseThrow().spec().ingress();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          domain: 'home.duckdns.org', email: 'me@example.org' | token for home.duckdns.org is missing
          domain: 'home.duckdns.org', credential: 'a' | --email
          domain: 'home.duckdns.org', credential: 'a', email: 'me@example.org' | --vip
          domain: 'example.org', credential: 'a' | --provider
          domain: 'example.org', zone: 'example.net' | does not contain
          """)
  void namesWhatIsMissing(String fields, String expected) throws InterruptedException {
    IngressSpec before = ingress();

    assertResponse(422, expected, fields);

    assertEquals(before, ingress());
    assertEquals(
        List.of(), List.copyOf(new SecretRepository(stacks.cluster().documents()).all().keySet()));
  }

  @Test
  void newTokenKeepsPublicAddress() throws InterruptedException {
    assertResponse(200, "admin tools", COMPLETE + ", address: 'public'");

    assertResponse(200, "dns.token.2", DOMAIN + ", credential: 'second'");

    assertEquals(DynamicDnsSpec.Address.PUBLIC, ingress().dynamicDns().orElseThrow().address());
    assertEquals(
        Optional.of("second"),
        new SecretRepository(stacks.cluster().documents()).text(new SecretName("dns.token.2")));
  }

  @Test
  void domainWithoutProviderNeedsNothingElse() throws InterruptedException {
    assertResponse(200, "core", "domain: 'example.org'");

    assertEquals(Optional.of(new DomainName("example.org")), ingress().domain());
    assertEquals(Optional.empty(), ingress().dynamicDns());
  }
}
