package org.personalcontainers.manager.workload.login;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.personalcontainers.core.api.ErrorCode;
import org.personalcontainers.core.api.NoBody;
import org.personalcontainers.core.api.access.AppLinks;
import org.personalcontainers.core.cert.StackUrls;
import org.personalcontainers.core.compose.rendered.RenderedStack;
import org.personalcontainers.core.compose.yaml.LoginLabels;
import org.personalcontainers.core.login.LoginCode;
import org.personalcontainers.core.login.LoginSessions;
import org.personalcontainers.core.value.NodeName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.manager.access.AppSessions;
import org.personalcontainers.manager.access.Caller;
import org.personalcontainers.manager.access.LoginCodes;
import org.personalcontainers.manager.access.UserRepository;
import org.personalcontainers.manager.control.reconciler.ClusterState;
import org.personalcontainers.manager.control.request.ApiContext;
import org.personalcontainers.manager.control.request.ApiException;
import org.personalcontainers.manager.control.state.ClusterAccess;
import org.personalcontainers.manager.store.RaftRole;
import org.personalcontainers.manager.store.StoredDocument;
import org.personalcontainers.manager.workload.ownership.StackOwnership;
import org.personalcontainers.manager.workload.stack.StackRepository;
import org.personalcontainers.manager.workload.stack.StackRevision;
import org.personalcontainers.manager.workload.stack.StackStateLookup;
import org.personalcontainers.transport.agent.AgentEndpoints;
import org.personalcontainers.transport.agent.AgentRoute;
import org.personalcontainers.transport.http.AgentErrorException;
import org.personalcontainers.transport.http.RequestHandler;
import org.personalcontainers.transport.identity.CertificateRole;
import org.personalcontainers.transport.identity.RemotePeer;

/** The manager's part of the login in front of apps. It reads only this manager's replica. */
public record AppLoginService(ApiContext context, UserRepository users, LoginCodes codes) {
  /** Strict, so that a browser finds the same host in it. */
  private static final Pattern URL =
      Pattern.compile("https://([a-z0-9_.-]+)(?::([0-9]{1,5}))?/[!-~&&[^#]]*");

  public AppLinks links(Caller caller) {
    ClusterState state = context.state();
    AppSessions sessions = sessions();
    return new AppLinks(
        state.stacks().keySet().stream()
            .filter(stack -> sessions.opens(caller, stack))
            .map(stack ->
                new AppLinks.App(
                    stack,
                    running(stack).map(LoginLabels::services).orElse(List.of()).stream()
                        .flatMap(service ->
                            StackUrls.of(
                                service.metadata().deployLabels(),
                                state.spec().ingress().internalPort())
                                .stream())
                        .toList()))
            .filter(app -> !app.urls().isEmpty())
            .toList());
  }

  public AppLinks.Redirect open(Caller caller, StackName stack, AppLinks.OpenRequest request) {
    LoginSessions.Session session =
        sessions()
            .of(caller)
            .orElseThrow(() ->
                ApiException.forbidden(
                    "only a browser session can open an app", "open the app in a browser"));
    if (!session.opens(stack)) {
      throw ApiException.forbidden(
          "user %s is not allowed to open %s".formatted(caller.name(), stack),
          "ask an admin to run: pcctl user update %s --app %s".formatted(caller.name(), stack));
    }
    Matcher url = URL.matcher(request.url());
    if (!url.matches()
        || !isIngressPort(Optional.ofNullable(url.group(2)).map(Integer::valueOf).orElse(443))
        || running(stack).filter(it -> LoginLabels.hosts(it).contains(url.group(1))).isEmpty()) {
      throw ApiException.badRequest(
          "this link does not lead to " + stack, "open the app at its own address");
    }
    LoginCode code = codes.issue(caller.name());
    return new AppLinks.Redirect(
        code.appendTo(request.url(), session.proof(code, stack, url.group(1), request.state())));
  }

  /** Another stack can publish any other port. */
  private boolean isIngressPort(int port) {
    return port == 443
        || context.state().spec().ingress().internal().filter(it -> it.port() == port).isPresent();
  }

  private Optional<RenderedStack> running(StackName stack) {
    return new StackStateLookup(context, stack)
        .running()
        .flatMap(run -> StackRepository.of(context).current(stack, run.content()))
        .map(StackRevision::stack);
  }

  private AppSessions sessions() {
    return new AppSessions(users, StackOwnership.read(context.cluster().documents()));
  }

  /**
   * Returns a handler that serves the agents of ingress nodes, and passes all other requests on.
   */
  public RequestHandler forAgents(RequestHandler next) {
    RequestHandler routes =
        AgentRoute.dispatch(
            List.of(
                AgentRoute.of(AgentEndpoints.GET_LOGIN_SESSIONS, _ -> export()),
                AgentRoute.of(AgentEndpoints.REDEEM_LOGIN_CODE, (_, code) -> redeem(code))),
            next);
    return request -> (isIngressAgent(request.peer()) ? routes : next).handle(request);
  }

  private boolean isIngressAgent(RemotePeer peer) {
    return peer instanceof RemotePeer.Certified agent
        && agent.role() == CertificateRole.AGENT
        && context
            .cluster()
            .state()
            .map(ClusterState::spec)
            .filter(spec ->
                spec.node(new NodeName(agent.name()))
                    .filter(node -> spec.ingress().isIngressNode(node.name()))
                    .isPresent())
            .isPresent();
  }

  private LoginSessions export() throws IOException {
    ClusterAccess cluster = context.cluster();
    if (cluster.missingKey().isPresent()) {
      throw new IOException("this manager cannot read the users");
    }
    return new LoginSessions(
        context.state().spec().ingress().uiUrl(),
        !(cluster.raftRole() instanceof RaftRole.NoLeader) && cluster.stallReason().isEmpty(),
        cluster.documents().values().stream().mapToLong(StoredDocument::revision).max().orElse(0),
        sessions().all());
  }

  private NoBody redeem(LoginCode code) throws AgentErrorException {
    if (!codes.redeem(code)) {
      throw new AgentErrorException(ErrorCode.FORBIDDEN, "the code is used or expired");
    }
    return NoBody.INSTANCE;
  }
}
