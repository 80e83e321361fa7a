package org.personalcontainers.manager.api;

import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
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
  private final List<Endpoint> endpoints;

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
    this.endpoints = endpoints(dependencies);
  }

  private static List<Endpoint> endpoints(Dependencies dependencies) {
    ApiContext context =
        new ApiContext(dependencies.cluster(), dependencies.clock(), dependencies.eventLog());
    EnrollmentRepository enrollments =
        new EnrollmentRepository(dependencies.cluster(), dependencies.clock());
    List<Endpoint> endpoints = new ArrayList<>();
    endpoints.addAll(
        new StatusEndpoints(context, dependencies.tracer(), dependencies.self()).all());
    endpoints.addAll(new SpecEndpoints(context).all());
    endpoints.addAll(
        new NodeEndpoints(context, dependencies.admissions(), dependencies.self()).all());
    endpoints.addAll(new StackEndpoints(context).all());
    endpoints.addAll(new StackLogEndpoints(context, dependencies.logs()).all());
    endpoints.addAll(new CertificateEndpoints(context).all());
    endpoints.addAll(new SecretEndpoints(context).all());
    endpoints.addAll(new JoinKeyEndpoints(context, dependencies.joinKeys()).all());
    endpoints.addAll(new EnrollmentEndpoints(context, enrollments, dependencies.issuer()).all());
    return List.copyOf(endpoints);
  }

  List<Endpoint> endpoints() {
    return endpoints;
  }

  @Override
  public ServerResponse handle(ServerRequest request) throws InterruptedException {
    try {
      return dispatch(request, authenticate(request));
    } catch (ApiException e) {
      return ApiResponses.of(e);
    }
  }

  /** Handles a request for a user whom another manager has already authenticated. */
  public ServerResponse handleAs(ServerRequest request, String actor) throws InterruptedException {
    try {
      return dispatch(request, actor);
    } catch (ApiException e) {
      return ApiResponses.of(e);
    }
  }

  private ServerResponse dispatch(ServerRequest request, String actor) throws InterruptedException {
    String origin = request.origin().map(InetAddress::getHostAddress).orElse("local");
    Caller caller = new Caller(actor, UserRole.ADMIN, origin);
    for (Endpoint endpoint : endpoints) {
      Optional<Map<String, String>> pathParameters = endpoint.match(request.path());
      if (pathParameters.isPresent() && endpoint.method().equals(request.method())) {
        return dispatch(endpoint, new ApiRequest(request, pathParameters.get(), caller));
      }
    }
    throw ApiException.notFound(
        "unknown endpoint " + request.method() + " " + request.path(),
        "check that pcctl and the manager have the same version; see docs/reference/api.md");
  }

  private static ServerResponse dispatch(Endpoint endpoint, ApiRequest apiRequest)
      throws InterruptedException {
    try {
      return endpoint.handler().handle(apiRequest);
    } catch (UnknownOutcomeException e) {
      throw ApiException.unknownOutcome(
          String.valueOf(e.getMessage()), apiRequest.request().path());
    }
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
    if (request.path().equals(EnrollmentEndpoints.USERS)) {
      return "anonymous";
    }
    throw ApiException.forbidden(
        "this endpoint requires a user certificate issued by this cluster",
        "ask an operator to run: pcctl cluster invite NAME; then run here: pcctl context add");
  }
}
