# Traefik listens on ports 80 and 443 of every ingress node: all nodes, unless ingress.nodes in
# cluster.yml lists some. It routes requests to services by their standard Traefik labels.
x-catalogue: {title: Traefik, category: Ingress, tested: true}
x-settings:
  APP_NETWORKS: {type: number, default: 24}
  TRAEFIK_VERSION: {default: v3.7.15}
  DOMAIN:
    type: domain
    default: ""
    question: Domain for the Traefik dashboard (admin.DOMAIN) and Portainer (portainer.DOMAIN) (leave empty to disable both)
  # The user name that the next prompt suggests. Unlike a password, it can be set in cluster.yml.
  DASHBOARD_USER: {default: ""}
  DASHBOARD_AUTH:
    type: login
    default: ""
    when: DOMAIN
    question: Dashboard user name (${DASHBOARD_USER:+cluster.yml suggests ${DASHBOARD_USER}; }leave empty to disable it)
  PORTAINER_PASSWORD:
    type: secret
    default: ""
    when: DOMAIN
    question: Portainer admin password, or empty to disable Portainer
  ACCESS_LOG: {type: flag, default: "no"}
  DYNAMIC_CONFIG: {default: ""}
  PORTAINER_VERSION: {default: 2.45.0}
  # Set it to off if the network between the nodes blocks the IP protocol ESP.
  PORTAINER_ENCRYPTION: {default: if-supported}
services:
  traefik:
    image: traefik:${TRAEFIK_VERSION}
    command:
      # The agent's filtered Docker socket, which exposes only names, labels and addresses.
      - --providers.swarm=true
      - --providers.swarm.endpoint=unix:///run/personal-containers/ingress/docker.sock
      - --providers.swarm.exposedByDefault=false
      - --providers.swarm.network=proxy_traefik
      # Swarm keeps a replaced container running for 2 s, so Traefik must refresh faster.
      - --providers.swarm.refreshSeconds=1
      # By default, Traefik would apply only one refresh in 2 s.
      - --providers.providersThrottleDuration=200ms
      # The agent writes the certificates and the ACME challenge route to this directory.
      - --providers.file.directory=/run/personal-containers/ingress/dynamic
      - --providers.file.watch=true
      - --entryPoints.web.address=:80
      - --entryPoints.web.http.redirections.entryPoint.to=websecure
      - --entryPoints.web.http.redirections.entryPoint.scheme=https
      # Higher than routers from labels, lower than the ACME challenge route.
      - --entryPoints.web.http.redirections.entryPoint.priority=900000000
      - --entryPoints.websecure.address=:443
      - --entryPoints.websecure.http.tls=true
      # The default of one minute is too short for large uploads such as images. The limit stays
      # finite because a stalled client holds its connection for that long.
      - --entryPoints.websecure.transport.respondingTimeouts.readTimeout=1h
      # Routers that name no entry point are public only.
      - --entryPoints.web.asDefault=true
      - --entryPoints.websecure.asDefault=true
      # Not published. If cluster.yml sets ingress.internal, the agent forwards that address to it.
      - --entryPoints.internal.address=:8443
      - --entryPoints.internal.http.tls=true
      - --entryPoints.internal.transport.respondingTimeouts.readTimeout=1h
      # A dead node does not refuse connections, so time out quickly and try another container.
      - --serversTransport.forwardingTimeouts.dialTimeout=1s
      # The dashboard and the API are reachable only through the authenticated router below.
      - --api=true
      - --accessLog=${ACCESS_LOG}
      # /ping and /metrics are on port 8080, which is not published.
      - --ping=true
      - --metrics.prometheus=true
      # The cluster sets this variable while the tracing stack is deployed.
      - --tracing${PCCTL_TRACING_URL:+.otlp.http.endpoint}=${PCCTL_TRACING_URL:-false}
      - --global.checkNewVersion=false
      - --global.sendAnonymousUsage=false
    environment:
      # A file in the agent's directory includes this text.
      PCCTL_DYNAMIC_CONFIG: ${DYNAMIC_CONFIG}
    # Traefik parses untrusted requests. Swarm ignores no-new-privileges, but a process cannot gain
    # a capability that was dropped here.
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    read_only: true
    # The buffering middleware stores large bodies here.
    tmpfs: ["/tmp:size=64m"]
    # Host mode preserves the client's IP address.
    ports:
      - {target: 80, published: 80, mode: host}
      - {target: 443, published: 443, mode: host}
    networks: [proxy_traefik]
    # The agent finds the ingress container by this label.
    labels:
      org.personalcontainers.ingress: "true"
    volumes:
      - /run/personal-containers/ingress:/run/personal-containers/ingress:ro
    deploy:
      mode: global
      placement:
        # The cluster sets this label to false on nodes that are not ingress nodes.
        constraints: [node.labels.org.personalcontainers.ingress != false]
      labels:
        # The cluster attaches this many networks, one for each isolated stack.
        org.personalcontainers.app-networks: ${APP_NETWORKS}
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        # The dashboard at admin.DOMAIN, enabled only if DOMAIN and DASHBOARD_AUTH are set.
        traefik.enable: "${DOMAIN:+${DASHBOARD_AUTH:+true}}"
        traefik.http.routers.dashboard.rule: "Host(`admin.${DOMAIN}`)"
        traefik.http.routers.dashboard.entrypoints: ${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        traefik.http.routers.dashboard.service: api@internal
        traefik.http.routers.dashboard.middlewares: dashboard-hsts,dashboard-auth
        traefik.http.middlewares.dashboard-hsts.headers.stsseconds: "15552000"
        traefik.http.middlewares.dashboard-auth.basicauth.users: "${DASHBOARD_AUTH}"
        # Traefik requires a port for every service. No router uses this one.
        traefik.http.services.dashboard.loadbalancer.server.port: "8080"
  # Portainer at portainer.DOMAIN, deployed only if DOMAIN and PORTAINER_PASSWORD are set.
  portainer:
    x-only-if: &portainer "${DOMAIN:+${PORTAINER_PASSWORD:+true}}"
    image: portainer/portainer-ce:${PORTAINER_VERSION}-alpine
    # Wait for the agents: Portainer registers them only on its first start, and exits if they are
    # not up. Their certificates are self-signed, but only Portainer shares their network.
    entrypoint: [/bin/sh, -c]
    command:
      - >-
        until nc -z -w 2 tasks.portainer-agent 9001; do sleep 1; done;
        exec /portainer --host=tcp://tasks.portainer-agent:9001 --tlsskipverify
        --admin-password-file=/run/secrets/portainer_password
    networks: [portainer, proxy_traefik]
    secrets: [portainer_password]
    volumes:
      # Portainer's embedded database must not be on the shared volume.
      - portainer:/data
    deploy:
      resources:
        limits: {memory: 256M}
      labels:
        traefik.enable: "true"
        traefik.http.routers.portainer.rule: "Host(`portainer.${DOMAIN}`)"
        traefik.http.routers.portainer.entrypoints: ${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        traefik.http.routers.portainer.middlewares: portainer-hsts
        traefik.http.middlewares.portainer-hsts.headers.stsseconds: "15552000"
        traefik.http.services.portainer.loadbalancer.server.port: "9000"
  # Portainer's agent runs on every node. Access to it is equivalent to root access.
  portainer-agent:
    x-only-if: *portainer
    image: portainer/agent:${PORTAINER_VERSION}
    networks: [portainer]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - /var/lib/docker/volumes:/var/lib/docker/volumes
    deploy:
      mode: global
      resources:
        limits: {memory: 128M}
networks:
  proxy_traefik: {external: true}
  # VXLAN has no authentication, so without encryption a machine on the LAN could reach the agents.
  portainer: {driver: overlay, driver_opts: {encrypted: "${PORTAINER_ENCRYPTION}"}}
volumes:
  portainer: {}
secrets:
  portainer_password: {environment: PORTAINER_PASSWORD, x-only-if: *portainer}
