package org.personalcontainers.manager.workload.certificates;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.cert.ChallengeToken;

/** An ACME server that accepts every request unless the test overrides the response. */
final class FakeAcmeServer implements AcmeGateway {
  static final Duration LIFETIME = Duration.ofDays(90);

  /** The issuer of trusted Let's Encrypt certificates. */
  static final String ISSUER = "CN=fake,O=Let's Encrypt";

  final List<AcmeRequest> requests = new ArrayList<>();
  Function<AcmeRequest, Optional<AcmeResponse>> override = request -> Optional.empty();
  private final CertificateTestCluster cluster;

  FakeAcmeServer(CertificateTestCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public AcmeResponse send(AcmeRequest request) {
    requests.add(request);
    return override.apply(request).orElseGet(() -> succeed(request));
  }

  private AcmeResponse succeed(AcmeRequest request) {
    return switch (request) {
      case AcmeRequest.CreateOrder createOrder -> createOrder();
      case AcmeRequest.FinalizeOrder finalizeOrder ->
          new AcmeResponse.Issued(
              "-----BEGIN CERTIFICATE-----\n" + requests.size() + "\n",
              issuer(finalizeOrder.account().directory().toString()),
              cluster.now,
              cluster.now.plus(LIFETIME));
    };
  }

  private static String issuer(String directory) {
    if (directory.contains("staging")) {
      return "CN=(STAGING) fake,O=(STAGING) Let's Encrypt";
    }
    return directory.contains("letsencrypt") ? ISSUER : "CN=own";
  }

  private AcmeResponse createOrder() {
    TreeMap<ChallengeToken, String> challengeResponses = new TreeMap<>();
    challengeResponses.put(
        new ChallengeToken("token-of-order-" + requests.size() + "-long-enough"),
        "key-authorization");
    return new AcmeResponse.OrderCreated(
        URI.create("https://acme.example.org/order/" + requests.size()), challengeResponses);
  }

  long count(Class<? extends AcmeRequest> kind) {
    return requests.stream().filter(kind::isInstance).count();
  }
}
