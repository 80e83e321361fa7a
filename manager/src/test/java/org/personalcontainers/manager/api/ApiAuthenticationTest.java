package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.api.ApiError;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.api.control.RevisionList;
import org.personalcontainers.core.api.control.SpecRevision;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.control.state.CachedObservations;
import org.personalcontainers.manager.control.state.ManagerPeers;
import org.personalcontainers.manager.store.MemberId;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.http.RequestTarget;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.KeyFingerprint;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Tests access control and enrollment. */
class ApiAuthenticationTest {
  private static final RemotePeer ANNA = new RemotePeer.LocalUser("anna", "pcctl");
  private static final TlsChannelBinding EXPORTER = new TlsChannelBinding(new byte[32]);

  private final TlsIdentity user = TlsIdentity.selfSigned("anna");
  private final UserApiFixture users = new UserApiFixture("nothing-to-do");
  private final ApiFixture fixture = users.fixture();
  private final ManagerApi api = users.api();

  @Test
  void codeIsValidOnceAndForOneHour() throws InterruptedException {
    Enrollment.Created created = createEnrollment("anna");
    EnrollmentCode code = EnrollmentCode.parse(created.code());
    assertEquals(403, redeem(code, "00".repeat(32)).status());
    Enrollment.Credentials credentials =
        read(Enrollment.Credentials.class, redeem(code, proof(code)));
    assertEquals(
        EnrollmentCode.clusterProof(
            code.verifier(), EXPORTER, credentials.certificate(), credentials.ca()),
        credentials.proof());
    assertEquals(403, redeem(code, proof(code)).status());

    EnrollmentCode late = EnrollmentCode.parse(createEnrollment("anna").code());
    fixture.advanceClock(Duration.ofMinutes(61));
    assertEquals(403, redeem(late, proof(late)).status());
    String revealed = late.reveal().replace("-", "");
    assertTrue(
        fixture.cluster().documents().values().stream()
            .noneMatch(document -> document.content().text().contains(revealed)),
        "the store contains the code");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "anna",
        "anna.smith",
        "anna_smith",
        "a-.._b",
        "a12345678901234567890123456789012345678901234567890123456789012"
      })
  void enrollsEveryValidUserName(String name) throws InterruptedException {
    EnrollmentCode code = EnrollmentCode.parse(createEnrollment(name).code());
    Enrollment.Credentials credentials =
        read(Enrollment.Credentials.class, redeem(code, proof(code)));
    TlsIdentity enrolled =
        user.withCertificate(
            CertificatePemCodec.decode(credentials.certificate()),
            CertificatePemCodec.decode(credentials.ca()));
    assertEquals(
        Optional.of(new RemotePeer.Certified(CertificateRole.USER, name, user.fingerprint())),
        enrolled.member());
  }

  @Test
  void rejectedKeyDoesNotConsumeCode() throws Exception {
    EnrollmentCode code = EnrollmentCode.parse(createEnrollment("anna").code());
    KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
    rsa.initialize(1024);
    PublicKey other = rsa.generateKeyPair().getPublic();
    assertEquals(400, redeem(code, proof(code, other), other).status());
    assertEquals(200, redeem(code, proof(code)).status());
  }

  /** A laptop may be able to reach only that manager. */
  @Test
  void followerEnrollsUserAndLeaderConsumesCode() throws InterruptedException {
    EnrollmentCode code = EnrollmentCode.parse(createEnrollment("anna").code());
    fixture.cluster().follow(new MemberId(new NodeName("pi2"), "cd".repeat(8)));
    ServerResponse leaderUnreachable = redeem(code, proof(code));
    assertEquals(503, leaderUnreachable.status());
    String remedy = read(ApiError.class, leaderUnreachable).remedy();
    assertEquals(
        "run the command again with the leader's address: https://192.168.1.12:7670", remedy);

    fixture.cluster().connect(new LocalLeader(api));
    assertEquals(200, redeem(code, proof(code)).status());
    assertEquals(403, redeem(code, proof(code)).status());
  }

  /** Handles forwarded requests with the given API. */
  private record LocalLeader(ManagerApi api) implements ManagerPeers {
    @Override
    public SortedSet<NodeName> connected() {
      return Collections.emptySortedSet();
    }

    @Override
    public long viewChanges() {
      return 1;
    }

    @Override
    public Optional<CachedObservations> cachedObservations() {
      return Optional.empty();
    }

    @Override
    public ServerResponse forward(NodeName to, ServerRequest request, Caller caller)
        throws IOException {
      try {
        return api.handleAs(request, caller);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }
  }

  private Enrollment.Created createEnrollment(String name) throws InterruptedException {
    users.send(
        UserApiFixture.ROOT,
        AccessApi.ADD_USER
            .with(ApiParameters.USER, new UserName(name))
            .withBody(new UserList.AddRequest(UserRole.ADMIN, Enrollment.Purpose.API)));
    return users.ok(UserApiFixture.ROOT, UserApiFixture.enrollment(name, Enrollment.Purpose.API));
  }

  private String proof(EnrollmentCode code) {
    return proof(code, user.publicKey());
  }

  private static String proof(EnrollmentCode code, PublicKey key) {
    return EnrollmentCode.userProof(code.verifier(), EXPORTER, key);
  }

  private ServerResponse redeem(EnrollmentCode code, String proof) throws InterruptedException {
    return redeem(code, proof, user.publicKey());
  }

  private ServerResponse redeem(EnrollmentCode code, String proof, PublicKey key)
      throws InterruptedException {
    byte[] body =
        JsonCodec.of(Enrollment.RedeemRequest.class)
            .write(new Enrollment.RedeemRequest(code.id(), proof));
    RemotePeer unauthenticated =
        new RemotePeer.Unauthenticated(key, KeyFingerprint.of(key), EXPORTER);
    return api.handle(
        new ServerRequest("POST", "/v1/enrollments", new TreeMap<>(), body, unauthenticated));
  }

  @Test
  void recordsCertificateUserInHistory() throws InterruptedException {
    RemotePeer berta = users.add("berta", UserRole.ADMIN).peer();
    SpecRevision old = spec();
    byte[] body =
        JsonCodec.of(SpecRevision.class)
            .write(new SpecRevision(old.revision(), "# b\n" + old.yaml()));
    api.handle(new ServerRequest("PUT", "/v1/spec", new TreeMap<>(), body, berta));
    assertEquals("berta", revision(old.revision() + 1).entry().by());
  }

  private SpecRevision spec() throws InterruptedException {
    return read(SpecRevision.class, call("GET", RequestTarget.of("/v1/spec"), new byte[0]));
  }

  private RevisionList.Revision revision(long revision) throws InterruptedException {
    return read(
        RevisionList.Revision.class,
        call("GET", RequestTarget.of("/v1/history/" + revision), new byte[0]));
  }

  private ServerResponse call(String method, RequestTarget target, byte[] body)
      throws InterruptedException {
    return api.handle(new ServerRequest(method, target.path(), target.query(), body, ANNA));
  }

  private static <T> T read(Class<T> type, ServerResponse response) {
    return JsonCodec.of(type).read(response.body());
  }
}
