package org.personalcontainers.manager.api;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.personalcontainers.core.api.ApiCall;
import org.personalcontainers.core.api.ApiEndpoint;
import org.personalcontainers.core.api.ApiParameters;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.UserName;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.api.access.AccessApi;
import org.personalcontainers.core.api.access.Enrollment;
import org.personalcontainers.core.api.access.TokenList;
import org.personalcontainers.core.api.access.UserList;
import org.personalcontainers.core.json.JsonCodec;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.transport.enrollment.EnrollmentCode;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.CertificatePemCodec;
import org.personalcontainers.transport.identity.RemotePeer;
import org.personalcontainers.transport.identity.TlsChannelBinding;
import org.personalcontainers.transport.identity.TlsIdentity;

/** Creates users and tokens through the real API, and sends requests with their credentials. */
public final class UserApiFixture {
  static final String ADDRESS = "192.0.2.7";
  public static final Client ROOT = new Client(new RemotePeer.LocalUser("root", "root"), Map.of());
  public static final Client ANONYMOUS = new Client(new RemotePeer.Anonymous(), Map.of());

  private final ApiFixture fixture;
  private final ManagerApi api;

  /** The credentials of a request. */
  public record Client(RemotePeer peer, Map<String, String> headers) {
    static Client of(TokenList.Created token) {
      return new Client(ANONYMOUS.peer(), Map.of("authorization", "Bearer " + token.secret()));
    }

    Client with(String header, String value) {
      Map<String, String> more = new HashMap<>(headers);
      more.put(header, value);
      return new Client(peer, more);
    }

    ServerRequest request(
        String method, String path, SortedMap<String, String> query, byte[] body) {
      Optional<InetAddress> origin =
          Optional.of(InetAddress.ofLiteral(ADDRESS))
              .filter(_ -> !(peer instanceof RemotePeer.LocalUser));
      return new ServerRequest(method, path, query, body, peer, origin, headers);
    }

    <Q> ServerRequest request(ApiCall<Q, ?> call) {
      byte[] body =
          call.body()
              .map(value -> JsonCodec.of(call.endpoint().requestType()).write(value))
              .orElse(new byte[0]);
      return request(call.endpoint().method(), call.path(), call.query(), body);
    }
  }

  UserApiFixture(String folder) {
    fixture = ApiFixture.of(folder);
    api = fixture.api();
  }

  public ApiFixture fixture() {
    return fixture;
  }

  public ManagerApi api() {
    return api;
  }

  public ServerResponse send(Client client, ApiCall<?, ?> call) throws InterruptedException {
    return api.handle(client.request(call));
  }

  int status(Client client, ApiCall<?, ?> call) throws InterruptedException {
    return send(client, call).status();
  }

  /** Asserts success and returns the response body. */
  public <R> R ok(Client client, ApiCall<?, R> call) throws InterruptedException {
    ServerResponse response = send(client, call);
    assertTrue(response.status() < 300, text(response));
    Class<R> type = call.endpoint().responseType();
    return type == NoBody.class
        ? type.cast(NoBody.INSTANCE)
        : JsonCodec.of(type).read(response.body());
  }

  public static String text(ServerResponse response) {
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  static <Q, R> ApiCall<Q, R> forUser(ApiEndpoint<Q, R> endpoint, String name) {
    return endpoint.with(ApiParameters.USER, new UserName(name));
  }

  static ApiCall<?, Enrollment.Created> addition(String name, UserRole role) {
    return forUser(AccessApi.ADD_USER, name)
        .withBody(new UserList.AddRequest(role, Enrollment.Purpose.API));
  }

  static ApiCall<?, Enrollment.Created> enrollment(String name, Enrollment.Purpose purpose) {
    return forUser(AccessApi.CREATE_ENROLLMENT, name).withBody(new Enrollment.Request(purpose));
  }

  /** Adds and enrolls a user. */
  public Client add(String name, UserRole role) throws InterruptedException {
    return enroll(ok(ROOT, addition(name, role)));
  }

  Client enroll(Enrollment.Created created) throws InterruptedException {
    TlsIdentity key = TlsIdentity.selfSigned("laptop");
    TlsChannelBinding exporter = new TlsChannelBinding(new byte[32]);
    EnrollmentCode code = EnrollmentCode.parse(created.code());
    String proof = EnrollmentCode.userProof(code.verifier(), exporter, key.publicKey());
    RemotePeer peer = new RemotePeer.Unauthenticated(key.publicKey(), key.fingerprint(), exporter);
    Enrollment.Credentials credentials =
        ok(
            new Client(peer, Map.of()),
            AccessApi.REDEEM_ENROLLMENT.call(new Enrollment.RedeemRequest(code.id(), proof)));
    TlsIdentity enrolled =
        key.withCertificate(
            CertificatePemCodec.decode(credentials.certificate()),
            CertificatePemCodec.decode(credentials.ca()));
    return new Client(enrolled.member().orElseThrow(), Map.of());
  }

  /** Creates a token with the defaults. */
  TokenList.Created token(Client client) throws InterruptedException {
    return ok(
        client,
        AccessApi.CREATE_TOKEN.call(
            new TokenList.CreateRequest(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())));
  }

  static ApiCall<?, TokenList.Created> tokenFor(
      Optional<UserRole> role, String name, String... stacks) {
    return AccessApi.CREATE_TOKEN.call(
        new TokenList.CreateRequest(
            Optional.empty(),
            role,
            Optional.empty(),
            Optional.of(name),
            Optional.of(Stream.of(stacks).map(StackName::new).toList())));
  }

  /** Creates a token that is limited to the stacks. */
  public Client limitedToken(Client client, String... stacks) throws InterruptedException {
    return Client.of(ok(client, tokenFor(Optional.empty(), "ci", stacks)));
  }
}
