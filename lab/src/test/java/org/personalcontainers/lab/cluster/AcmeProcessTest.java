package org.personalcontainers.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.personalcontainers.acme.Main;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.spec.DnsCredential;
import org.personalcontainers.core.spec.DnsProvider;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.spec.TsigAlgorithm;
import org.personalcontainers.core.value.CaCertificate;
import org.personalcontainers.core.value.DomainName;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.IpAddress;
import org.personalcontainers.core.value.TsigKeyName;
import org.personalcontainers.lab.real.ChildJvm;
import org.personalcontainers.lab.real.RealLab;
import org.personalcontainers.lab.real.RealNodes;
import org.personalcontainers.lab.real.ServiceContainers;
import org.personalcontainers.transport.identity.EcKeys;
import org.testcontainers.images.builder.Transferable;

/** Runs the ACME client process against Pebble. Knot serves the zone, and httpd is the ingress. */
@Tag("smoke")
@RealNodes(0)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AcmeProcessTest {
  private static final String BLOG = "blog." + KnotServer.ZONE;

  /** Resolves to the ingress for the client, but to another address for Pebble. */
  private static final String SPLIT = "split." + KnotServer.ZONE;

  private final KeyPair key = EcKeys.generate();
  private ServiceContainers.Service ingress;
  private KnotServer dns;
  private AcmeRequest.Account account;
  private Path hostsFile;

  @BeforeAll
  void start(RealLab lab, @TempDir Path directory) throws IOException {
    ingress = ServiceContainers.create(lab, "httpd");
    ingress.start();
    dns = KnotServer.start(lab, ingress.address());
    dns.setAddress(SPLIT, dns.address());
    PebbleServer pebble = PebbleServer.startWithDns(lab, dns);
    account =
        new AcmeRequest.Account(
            URI.create(PebbleServer.DIRECTORY),
            Optional.of(new CaCertificate(pebble.ca())),
            new EmailAddress("me@lab.test"),
            pem(EcKeys.generate()));
    hostsFile =
        Files.writeString(
            directory.resolve("hosts"),
            "%s pebble\n%s %s %s\n".formatted(pebble.address(), ingress.address(), BLOG, SPLIT));
  }

  @Test
  void issuesCertificateWithHttp01() throws Exception {
    assertIssued(BLOG, orderWithHttp01(BLOG));
  }

  @Test
  void reportsFailedHttp01Validation() throws Exception {
    AcmeResponse.Rejected rejected =
        assertInstanceOf(AcmeResponse.Rejected.class, orderWithHttp01(SPLIT));
    assertTrue(rejected.problem().contains("connection refused"), rejected.problem());
  }

  @Test
  void issuesWildcardWithDns01AndRemovesTheRecord() throws Exception {
    CertificateDomain name = new CertificateDomain("*." + KnotServer.ZONE);
    AcmeResponse.OrderCreated order = createOrder(name, IngressSpec.Challenge.DNS);
    SolverConfig solver =
        new SolverConfig.Dns(
            new DomainName(KnotServer.ZONE),
            new DnsProvider.Rfc2136(
                new IpAddress(dns.address()),
                new TsigKeyName(KnotServer.KEY),
                TsigAlgorithm.HMAC_SHA256),
            new DnsCredential(KnotServer.SECRET));
    assertIssued(
        name.value(),
        send(new AcmeRequest.FinalizeOrder(account, order.order(), name, pem(key), solver)));
    assertEquals(Set.of(), dns.txtRecords("_acme-challenge." + KnotServer.ZONE));
  }

  private AcmeResponse orderWithHttp01(String domain) throws IOException {
    CertificateDomain name = new CertificateDomain(domain);
    AcmeResponse.OrderCreated order = createOrder(name, IngressSpec.Challenge.HTTP);
    order
        .keyAuthorizations()
        .forEach((token, response) ->
            ingress.copyFileToContainer(
                Transferable.of(response),
                "/usr/local/apache2/htdocs/.well-known/acme-challenge/" + token));
    SolverConfig solver = new SolverConfig.Http(order.keyAuthorizations(), ingressAddresses());
    return send(new AcmeRequest.FinalizeOrder(account, order.order(), name, pem(key), solver));
  }

  private AcmeResponse.OrderCreated createOrder(
      CertificateDomain name, IngressSpec.Challenge challenge) throws IOException {
    AcmeResponse response =
        send(new AcmeRequest.CreateOrder(account, name, challenge, ingressAddresses()));
    return assertInstanceOf(AcmeResponse.OrderCreated.class, response, response::toString);
  }

  private List<IpAddress> ingressAddresses() {
    return List.of(new IpAddress(ingress.address()));
  }

  private void assertIssued(String name, AcmeResponse response) throws Exception {
    String chain =
        assertInstanceOf(AcmeResponse.Issued.class, response, response::toString).chain();
    X509Certificate certificate =
        (X509Certificate)
            CertificateFactory.getInstance("X.509")
                .generateCertificate(
                    new ByteArrayInputStream(chain.getBytes(StandardCharsets.US_ASCII)));
    assertEquals(key.getPublic(), certificate.getPublicKey());
    assertEquals(
        List.of(name),
        certificate.getSubjectAlternativeNames().stream().map(List::getLast).toList());
  }

  private static PrivateKeyPem pem(KeyPair pair) {
    return new PrivateKeyPem(EcKeys.pem(pair.getPrivate()));
  }

  private AcmeResponse send(AcmeRequest request) throws IOException {
    ProcessBuilder builder =
        ChildJvm.command(Main.class, List.of())
            .redirectErrorStream(false)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.command().add(1, "-Djdk.net.hosts.file=" + hostsFile);
    Process process = builder.start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(JsonCodec.of(AcmeRequest.class).write(request));
    }
    return JsonCodec.of(AcmeResponse.class).read(process.getInputStream().readAllBytes());
  }
}
