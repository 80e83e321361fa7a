package org.personalcontainers.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.personalcontainers.cli.command.CliException;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.http.BoundedHttpClient;
import org.personalcontainers.transport.http.ExpectedPeer;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.ClusterTls;
import org.personalcontainers.transport.identity.InvalidCredentialException;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.identity.TlsIdentity;

/**
 * Enrolls a user with a one-time code. The private key is generated locally and never sent. Both
 * sides prove that they have the code, so no prior trust is needed.
 */
public final class EnrollmentClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private EnrollmentClient() {}

  /** Creates the context. On failure, throws and leaves no context behind. */
  public static ClusterContext enroll(
      ContextStore contexts, String name, String url, EnrollmentCode code) {
    var address = ClusterContext.address(url);
    TlsIdentity unenrolled = TlsIdentity.selfSigned(name);
    try (BoundedHttpClient httpClient =
        BoundedHttpClient.tls(
            address, () -> ClusterTls.of(unenrolled), new ExpectedPeer.AnyKey())) {
      TlsChannelBinding exporter = connect(httpClient, url, address.getPort());
      Enrollment.Credentials response =
          redeem(new ApiClient(url, httpClient), code, exporter, unenrolled);
      verifyCluster(response, code, exporter);
      return saveContext(contexts, name, url, enrolledIdentity(unenrolled, response));
    }
  }

  private static TlsChannelBinding connect(BoundedHttpClient httpClient, String url, int port) {
    try {
      return httpClient
          .exporter(TIMEOUT)
          .orElseThrow(() -> CliException.failed(url + " does not support TLS 1.3"));
    } catch (IOException e) {
      throw CliException.unreachable(
          url
              + " is unreachable: "
              + e.getMessage()
              + "\nIs a manager running at this address, and does the firewall allow port "
              + port
              + "?");
    }
  }

  private static Enrollment.Credentials redeem(
      ApiClient client, EnrollmentCode code, TlsChannelBinding exporter, TlsIdentity unenrolled) {
    String proof = EnrollmentCode.userProof(code.verifier(), exporter, unenrolled.publicKey());
    return client.send(
        AccessApi.REDEEM_ENROLLMENT.call(new Enrollment.RedeemRequest(code.id(), proof)));
  }

  private static void verifyCluster(
      Enrollment.Credentials response, EnrollmentCode code, TlsChannelBinding exporter) {
    String expected =
        EnrollmentCode.clusterProof(
            code.verifier(), exporter, response.certificate(), response.ca());
    if (EnrollmentCode.compare(response.proof(), expected) == EnrollmentCode.Match.DIFFERENT) {
      throw CliException.failed(
          "the server could not prove that it has the enrollment code: it is a different cluster,"
              + " or the connection was intercepted\n"
              + "Nothing was saved. Try again from another network with a new code.");
    }
  }

  private static TlsIdentity enrolledIdentity(
      TlsIdentity unenrolled, Enrollment.Credentials response) {
    try {
      return unenrolled.withCertificate(
          CertificatePemCodec.decode(response.certificate()),
          CertificatePemCodec.decode(response.ca()));
    } catch (InvalidCredentialException e) {
      throw CliException.failed("invalid certificate: " + e.getMessage());
    }
  }

  private static ClusterContext saveContext(
      ContextStore contexts, String name, String url, TlsIdentity identity) {
    Path directory = contexts.createDirectory(name);
    ClusterContext context = new ClusterContext(directory);
    try {
      identity.store(directory);
      context.save(url);
      return context;
    } catch (IOException e) {
      contexts.remove(context);
      throw CliException.failed(
          "cannot save the context in "
              + directory
              + ": "
              + e.getMessage()
              + "\n"
              + "Nothing was saved, and the code has been used. Fix the problem, then create a new"
              + " code with: pcctl user enroll NAME");
    }
  }
}
