# HAProxy replaces the core stack on hosts with little memory. It listens on ports 80 and 443 of
# every ingress node, and routes requests to services by their Traefik labels.
x-catalogue: {title: HAProxy, category: Ingress, tested: true}
x-settings:
  APP_NETWORKS: {type: number, default: 24}
  HAPROXY_VERSION: {default: 3.0.25-alpine}
services:
  haproxy:
    image: haproxy:${HAPROXY_VERSION}
    # Telegraf in the influxdb stack finds the container of its node by this name.
    hostname: "haproxy-{{.Node.Hostname}}"
    # The agent returns the routes only if they differ from those that HAProxy has loaded.
    # Swarm keeps a replaced container running for 2 s, so the interval must be shorter.
    command:
      - sh
      - -c
      - |
        touch /tmp/routes.cfg
        haproxy -W -db -f /usr/local/etc/haproxy/haproxy.cfg -f /tmp/routes.cfg &
        master=$$!
        trap 'kill -USR1 $$master; wait; exit' USR1 TERM
        while sleep 1 && kill -0 $$master; do
          wget -qO /tmp/next.cfg http://127.0.0.1:8405/haproxy.cfg && [ -s /tmp/next.cfg ] &&
            mv /tmp/next.cfg /tmp/routes.cfg && kill -USR2 $$master
        done
        exit 1
    configs:
      - {source: haproxy, target: /usr/local/etc/haproxy/haproxy.cfg}
    # Only root can read the certificates and use the agent's socket.
    user: "0:0"
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    read_only: true
    tmpfs: ["/tmp:size=16m"]
    # The ports are closed while HAProxy waits for open connections.
    stop_grace_period: 3s
    healthcheck:
      test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:8404/health"]
      interval: 10s
      start_period: 5m
    labels:
      org.personalcontainers.ingress: "true"
    # Host mode preserves the client's IP address.
    ports:
      - {target: 80, published: 80, mode: host}
      - {target: 443, published: 443, mode: host}
    networks: [proxy_traefik]
    volumes:
      - /run/personal-containers/ingress:/run/personal-containers/ingress:ro
    deploy:
      mode: global
      placement:
        # The cluster sets this label to false on nodes that are not ingress nodes.
        constraints: [node.labels.org.personalcontainers.ingress != false]
      resources:
        limits: {memory: 256M}
      labels:
        # The cluster attaches this many networks, one for each isolated stack.
        org.personalcontainers.app-networks: ${APP_NETWORKS}
        prometheus.io/scrape: "true"
        prometheus.io/port: "8404"
configs:
  haproxy: {file: ./haproxy.cfg}
networks:
  proxy_traefik: {external: true}
