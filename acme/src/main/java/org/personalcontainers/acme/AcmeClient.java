package org.personalcontainers.acme;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.jce.ECNamedCurveTable;
import org.personalcontainers.acme.dns.ExceptionMessages;
import org.personalcontainers.core.acme.AcmeRequest;
import org.personalcontainers.core.acme.AcmeResponse;
import org.personalcontainers.core.acme.SolverConfig;
import org.personalcontainers.core.cert.ChallengeToken;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.spec.IngressSpec;
import org.personalcontainers.core.value.CaCertificate;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;

/** An ACME (RFC 8555) client. */
final class AcmeClient {
  static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

  /**
   * The error types (RFC 8555, section 6.7) that are caused by the server and not by the request.
   */
  private static final List<String> TRANSIENT_ERRORS =
      List.of("urn:ietf:params:acme:error:serverInternal", "urn:ietf:params:acme:error:badNonce");

  private static final String NOT_READY = "urn:ietf:params:acme:error:orderNotReady";

  private final Login login;

  private AcmeClient(Login login) {
    this.login = login;
  }

  static AcmeResponse handle(AcmeRequest request) {
    try {
      trust(request.account().ca());
      AcmeClient client = new AcmeClient(login(request.account()));
      return switch (request) {
        case AcmeRequest.CreateOrder create -> client.createOrder(create);
        case AcmeRequest.FinalizeOrder finalization -> client.finalizeOrder(finalization);
      };
    } catch (AcmeException e) {
      return classify(e);
    } catch (AcmeLazyLoadingException e) {
      // acme4j loads some resources lazily and wraps the resulting exceptions.
      return e.getCause() instanceof AcmeException cause
          ? classify(cause)
          : new AcmeResponse.Inconclusive(ExceptionMessages.of(e));
    } catch (IOException | GeneralSecurityException e) {
      return new AcmeResponse.Inconclusive(ExceptionMessages.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new AcmeResponse.Inconclusive("the ACME client was interrupted");
    }
  }

  /** Distinguishes a rejection by the server from a failure that can be retried. */
  static AcmeResponse classify(AcmeException failure) {
    return switch (failure) {
      case AcmeRateLimitedException limited ->
          new AcmeResponse.Rejected(ExceptionMessages.of(limited), limited.getRetryAfter());
      case AcmeServerException serverError
          when !TRANSIENT_ERRORS.contains(serverError.getType().toString()) ->
          new AcmeResponse.Rejected(ExceptionMessages.of(serverError), Optional.empty());
      default -> new AcmeResponse.Inconclusive(ExceptionMessages.of(failure));
    };
  }

  private static Login login(AcmeRequest.Account account)
      throws AcmeException, GeneralSecurityException {
    Session session = new Session(account.directory());
    session.networkSettings().setTimeout(RESPONSE_TIMEOUT);
    return new AccountBuilder()
        .addEmail(account.email().value())
        .agreeToTermsOfService()
        .useKeyPair(keyPair(account.key()))
        .createLogin(session);
  }

  private AcmeResponse createOrder(AcmeRequest.CreateOrder request)
      throws AcmeException, InterruptedException {
    Optional<String> routingProblem =
        switch (request.challenge()) {
          case HTTP ->
              DomainRoutingCheck.of(request.name().domain()).problem(request.ingressAddresses());
          case DNS -> Optional.empty();
        };
    return routingProblem.isPresent()
        ? new AcmeResponse.Inconclusive(routingProblem.get())
        : toOrderCreated(
            login.newOrder().domain(request.name().value()).create(), request.challenge());
  }

  private static AcmeResponse toOrderCreated(Order order, IngressSpec.Challenge challenge)
      throws AcmeException {
    SortedMap<ChallengeToken, String> keyAuthorizations =
        switch (challenge) {
          case HTTP -> Http01Solver.keyAuthorizations(order);
          case DNS -> Collections.emptySortedMap();
        };
    return new AcmeResponse.OrderCreated(
        URI.create(order.getLocation().toString()), keyAuthorizations);
  }

  private AcmeResponse finalizeOrder(AcmeRequest.FinalizeOrder request)
      throws AcmeException, IOException, GeneralSecurityException, InterruptedException {
    Order order = login.bindOrder(request.order().toURL());
    // bindOrder sends no request. The fetch fails if the server has discarded the order.
    order.fetch();
    Optional<AcmeResponse> failure =
        order.getStatus() == Status.PENDING ? solveChallenges(order, request) : Optional.empty();
    return failure.isPresent() ? failure.get() : requestCertificate(order, keyPair(request.key()));
  }

  private static Optional<AcmeResponse> solveChallenges(
      Order order, AcmeRequest.FinalizeOrder request)
      throws AcmeException, IOException, InterruptedException {
    return switch (request.solver()) {
      case SolverConfig.Http http -> new Http01Solver(request.name().domain(), http).solve(order);
      case SolverConfig.Dns dns -> Dns01Solver.of(dns).solve(order);
    };
  }

  private static AcmeResponse requestCertificate(Order order, KeyPair key)
      throws AcmeException, IOException, InterruptedException {
    order.fetch();
    if (order.getStatus() == Status.READY || order.getStatus() == Status.PENDING) {
      order.waitUntilReady(TIMEOUT);
      execute(order, key);
    }
    Status status = order.waitForCompletion(TIMEOUT);
    return switch (status) {
      case VALID -> downloadCertificate(order);
      case INVALID ->
          new AcmeResponse.Rejected(
              order
                  .getError()
                  .map(AcmeAuthorizations::describe)
                  .orElse("the ACME server rejected the order without giving a reason"),
              Optional.empty());
      default ->
          new AcmeResponse.Inconclusive("the ACME server has not issued the certificate yet");
    };
  }

  /**
   * Finalizes the order. A previous leader may just have finalized it with the same key; the caller
   * then waits for that result.
   */
  private static void execute(Order order, KeyPair key) throws AcmeException {
    try {
      order.execute(key);
    } catch (AcmeServerException e) {
      if (!e.getType().toString().equals(NOT_READY)) {
        throw e;
      }
    }
  }

  private static AcmeResponse downloadCertificate(Order order) throws AcmeException, IOException {
    StringWriter chain = new StringWriter();
    order.getCertificate().writeCertificate(chain);
    X509Certificate leaf = order.getCertificate().getCertificate();
    return new AcmeResponse.Issued(
        chain.toString(),
        leaf.getIssuerX500Principal().getName(),
        leaf.getNotBefore().toInstant(),
        leaf.getNotAfter().toInstant());
  }

  /** Derives a key pair from a private key. The key must be on the P-256 curve. */
  private static KeyPair keyPair(PrivateKeyPem pem) throws GeneralSecurityException {
    KeyFactory keys = KeyFactory.getInstance("EC");
    ECPrivateKey key = (ECPrivateKey) keys.generatePrivate(new PKCS8EncodedKeySpec(bytes(pem)));
    return new KeyPair(publicKey(keys, key), key);
  }

  private static byte[] bytes(PrivateKeyPem pem) {
    String base64 = pem.value().replaceAll("-----[A-Z ]+-----", "").replaceAll("\\s", "");
    return Base64.getDecoder().decode(base64);
  }

  private static PublicKey publicKey(KeyFactory keys, ECPrivateKey key)
      throws GeneralSecurityException {
    var point =
        ECNamedCurveTable.getParameterSpec("secp256r1").getG().multiply(key.getS()).normalize();
    ECPoint affine =
        new ECPoint(point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger());
    return keys.generatePublic(new ECPublicKeySpec(affine, key.getParams()));
  }

  /**
   * Configures which CAs this process trusts for HTTPS. Trusts the given CA in addition to the
   * system's CAs.
   */
  private static void trust(Optional<CaCertificate> ca)
      throws GeneralSecurityException, IOException {
    if (ca.isPresent()) {
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store(ca.get()));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, factory.getTrustManagers(), null);
      SSLContext.setDefault(context);
    }
  }

  private static KeyStore store(CaCertificate ca) throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    int number = 0;
    for (X509Certificate certificate : systemCertificates()) {
      store.setCertificateEntry("system" + number++, certificate);
    }
    byte[] pem = ca.value().getBytes(StandardCharsets.US_ASCII);
    store.setCertificateEntry(
        "configured",
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem)));
    return store;
  }

  private static X509Certificate[] systemCertificates() throws GeneralSecurityException {
    TrustManagerFactory system = TrustManagerFactory.getInstance("PKIX");
    system.init((KeyStore) null);
    return Arrays.stream(system.getTrustManagers())
        .filter(X509TrustManager.class::isInstance)
        .map(X509TrustManager.class::cast)
        .findFirst()
        .orElseThrow()
        .getAcceptedIssuers();
  }
}
