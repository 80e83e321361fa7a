package org.personalcontainers.agent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.personalcontainers.agent.ingress.DockerProxyListener;
import org.personalcontainers.agent.ingress.DockerSocketProxy;
import org.personalcontainers.agent.login.ForwardAuthServer;
import org.personalcontainers.agent.network.DockerBridge;
import org.personalcontainers.agent.server.AgentRouter;
import org.personalcontainers.core.process.ProcessCommandRunner;
import org.personalcontainers.transport.acceptor.RefusalLog;
import org.personalcontainers.transport.http.BoundedHttpServer;
import org.personalcontainers.transport.http.ServerLimits;

/** A running agent. It owns the sockets on which it serves {@link AgentRoutes}. */
public final class Agent implements AutoCloseable {
  private final AgentComponents components;
  private final BoundedHttpServer socketServer;
  private final Optional<DockerProxyListener> socketProxy;
  private final ForwardAuthServer login;
  private final BoundedHttpServer tlsServer;

  private Agent(AgentPaths paths, Consumer<String> log, Runnable restart) throws IOException {
    this.components = new AgentComponents(paths, log, restart);
    JoinService joinService = components.joinService;
    AgentRouter router = new AgentRoutes(components).router();
    this.socketServer = BoundedHttpServer.forOperators(paths.socket(), router);
    DockerBridge bridge = new DockerBridge(new ProcessCommandRunner(List.of()));
    this.login = new ForwardAuthServer(paths.ingress(), bridge, joinService::tls, log);
    this.socketProxy = openSocketProxy(log);
    this.tlsServer =
        BoundedHttpServer.tls(
            paths.listenAddress(),
            joinService::tls,
            ServerLimits.forDaemon(),
            joinService.tlsHandler(router));
  }

  /**
   * Starts the agent and its background threads.
   *
   * @param restart exits this process so that systemd starts a new one
   */
  public static Agent start(AgentPaths paths, Consumer<String> log, Runnable restart)
      throws IOException {
    RefusalLog.PROCESS.logTo(log);
    Agent agent = new Agent(paths, log, restart);
    new AgentLoops(agent.components, log).start();
    agent.login.resume();
    return agent;
  }

  /** A failure is only logged, because the rest of the agent must still start. */
  private Optional<DockerProxyListener> openSocketProxy(Consumer<String> log) {
    try {
      return Optional.of(
          DockerProxyListener.open(
              components.paths.ingress(),
              DockerSocketProxy.forDaemon(
                  components.paths.dockerSocket(),
                  components.largeResponseLock,
                  components.joinService::tls,
                  components.revokedKeys::keys,
                  login::url)));
    } catch (IOException e) {
      log.accept("cannot open the Docker socket proxy for Traefik: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns the loopback address of the TLS port that managers connect to. */
  public InetSocketAddress loopbackAddress() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), tlsServer.address().getPort());
  }

  /**
   * Closes the sockets. Running commands continue, and the next agent process observes their
   * outcome.
   */
  @Override
  public void close() throws IOException {
    socketServer.close();
    if (socketProxy.isPresent()) {
      socketProxy.get().close();
    }
    components.challenges.close();
    login.close();
    tlsServer.close();
    components.joinService.close();
  }
}
