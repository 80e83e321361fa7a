package org.personalcontainers.core.acme;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.personalcontainers.core.cert.CertificateDomain;
import org.personalcontainers.core.cert.PrivateKeyPem;
import org.personalcontainers.core.spec.IngressSpec.Challenge;
import org.personalcontainers.core.value.CaCertificate;
import org.personalcontainers.core.value.EmailAddress;
import org.personalcontainers.core.value.IpAddress;

/** A request to the ACME client process. */
public sealed interface AcmeRequest {
  Account account();

  /**
   * An account on an ACME server.
   *
   * @param directory the server's directory URL
   * @param ca the CA of the server's TLS certificate, if the system does not trust it
   * @param key the account key; the server creates an account for a new key
   */
  record Account(
      URI directory, Optional<CaCertificate> ca, EmailAddress email, PrivateKeyPem key) {}

  /**
   * Creates an order for a name.
   *
   * @param challenge the challenge type; for HTTP, no order is created if the name points to
   *     another server
   * @param ingressAddresses the addresses that the name may point to
   */
  record CreateOrder(
      Account account,
      CertificateDomain name,
      Challenge challenge,
      List<IpAddress> ingressAddresses)
      implements AcmeRequest {
    public CreateOrder {
      ingressAddresses = List.copyOf(ingressAddresses);
    }
  }

  /**
   * Solves the challenges and requests the certificate. Idempotent.
   *
   * @param order the order URL
   * @param key the private key of the certificate
   */
  record FinalizeOrder(
      Account account, URI order, CertificateDomain name, PrivateKeyPem key, SolverConfig solver)
      implements AcmeRequest {}
}
