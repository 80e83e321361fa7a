package org.personalcontainers.manager.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.personalcontainers.core.api.ApiEndpoints;
import org.personalcontainers.core.api.UserRole;
import org.personalcontainers.core.spec.NodeName;
import org.personalcontainers.manager.events.EventLog;
import org.personalcontainers.manager.user.Caller;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.http.ServerRequest;
import org.personalcontainers.transport.http.ServerResponse;
import org.personalcontainers.transport.identity.RemotePeer;

/** The manager's HTTP API, served on both the Unix socket and HTTPS. */
public final class ManagerApi implements RequestHandler {
  private final ApiRouter router;

  /** The services that the endpoints use. */
  public record Dependencies(
      NodeName self,
      ClusterAccess cluster,
      Admissions admissions,
      JoinKeyService joinKeys,
      Supplier<Optional<UserCertificateIssuer>> issuer,
      StackLogSource logs,
      EventLog eventLog,
      ReconcileTracer tracer,
      InstantSource clock) {}

  public ManagerApi(Dependencies dependencies) {
    this.router = new ApiRouter(routes(dependencies));
  }

  private static List<ApiRoute> routes(Dependencies dependencies) {
    ApiContext context =
        new ApiContext(dependencies.cluster(), dependencies.clock(), dependencies.eventLog());
    EnrollmentRepository enrollments =
        new EnrollmentRepository(dependencies.cluster(), dependencies.clock());
    List<ApiRoute> routes = new ArrayList<>();
    routes.add(new ApiRoute(ApiEndpoints.GET_OPENAPI, _ -> ServerResponse.json(openApi())));
    routes.addAll(new StatusEndpoints(context, dependencies.tracer(), dependencies.self()).all());
    routes.addAll(new EventEndpoints(context).all());
    routes.addAll(new SpecEndpoints(context).all());
    routes.addAll(new NodeEndpoints(context, dependencies.admissions(), dependencies.self()).all());
    routes.addAll(new StackEndpoints(context).all());
    routes.addAll(new StackLogEndpoints(context, dependencies.logs()).all());
    routes.addAll(new CertificateEndpoints(context).all());
    routes.addAll(new SecretEndpoints(context).all());
    routes.addAll(new JoinKeyEndpoints(context, dependencies.joinKeys()).all());
    routes.addAll(new EnrollmentEndpoints(context, enrollments, dependencies.issuer()).all());
    return List.copyOf(routes);
  }

  private static byte[] openApi() {
    try (InputStream in = ManagerApi.class.getResourceAsStream("/openapi.json")) {
      if (in == null) {
        throw ApiException.notFound(
            "this build does not include openapi.json", "see docs/reference/openapi.json");
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ApiRouter router() {
    return router;
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    try {
      return handleAs(withoutForwardedUser(request), authenticate(request));
    } catch (ApiException e) {
      return e.toResponse();
    }
  }

  /** Handles a request for a user whom another manager has already authenticated. */
  public ServerResponse handleAs(ServerRequest request, String actor) throws InterruptedException {
    String origin = request.origin().map(InetAddress::getHostAddress).orElse("local");
    return router.handle(request, new Caller(actor, UserRole.ADMIN, origin));
  }

  private static ServerRequest withoutForwardedUser(ServerRequest request) {
    SortedMap<String, String> query = new TreeMap<>(request.query());
    return query.remove("for") == null
        ? request
        : new ServerRequest(
            request.method(), request.path(), query, request.body(), request.peer());
  }

  /**
   * Returns the client's name as it is recorded in the history. File permissions control access to
   * the Unix socket.
   */
  private static String authenticate(ServerRequest request) {
    return switch (request.peer()) {
      case RemotePeer.LocalUser user -> user.user();
      case RemotePeer.Certified certified -> authorizeCertificate(certified, request);
      case RemotePeer.Unauthenticated unauthenticated -> authorizeUnauthenticated(request);
      case RemotePeer.Anonymous anonymous -> authorizeUnauthenticated(request);
    };
  }

  /** A manager that forwards a request names the original user in the {@code for} parameter. */
  private static String authorizeCertificate(RemotePeer.Certified peer, ServerRequest request) {
    return switch (peer.role()) {
      case USER -> peer.name();
      case MANAGER ->
          Optional.ofNullable(request.query().get("for")).orElse("manager on " + peer.name());
      case AGENT, METRICS ->
          throw ApiException.forbidden(
              "a certificate with role "
                  + peer.role().name().toLowerCase(Locale.ROOT)
                  + " cannot access this endpoint",
              "to get a user certificate, run: pcctl context add");
    };
  }

  private static String authorizeUnauthenticated(ServerRequest request) {
    if (ApiEndpoints.find(request.method(), request.path())
        .filter(endpoint -> endpoint.role().isEmpty())
        .isPresent()) {
      return "anonymous";
    }
    throw ApiException.forbidden(
        "this endpoint requires a user certificate issued by this cluster",
        "ask an operator to run: pcctl cluster invite NAME; then run here: pcctl context add");
  }
}
