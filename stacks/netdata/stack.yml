# A Netdata agent on every node streams its metrics to a parent, which stores them and serves the
# dashboards of all nodes.
x-catalogue: {title: Netdata, category: Monitoring, tested: true}
x-settings:
  DOMAIN: {type: domain, question: Domain for the dashboards at netdata.DOMAIN}
  ADMIN_PASSWORD: {type: password}
  NETDATA_VERSION: {default: v2.11.0}
x-notes: Use the cluster's login if it appears, or else admin and ADMIN_PASSWORD. You do not need a Netdata Cloud account.
x-netdata: &netdata
  image: netdata/netdata:${NETDATA_VERSION}
  environment: {DISABLE_TELEMETRY: "1"}
  labels: {org.personalcontainers.backup: "false"}
  healthcheck:
    test: [CMD, curl, -fso, /dev/null, "http://127.0.0.1:19999/api/v1/info"]
    interval: 10s
    start_period: 5m
services:
  parent:
    <<: *netdata
    hostname: netdata-parent
    configs:
      - {source: parent, target: /etc/netdata/netdata.conf}
      - {source: receive, target: /etc/netdata/stream.conf}
    volumes: [parent:/var/lib/netdata, metrics:/var/cache/netdata]
    networks: [default, proxy_isolated]
    deploy:
      resources: {limits: {memory: 384M}}
      labels:
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-netdata}.rule=Host(`netdata.${DOMAIN}`)
        - traefik.http.routers.${PCCTL_STACK:-netdata}.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        - traefik.http.routers.${PCCTL_STACK:-netdata}.middlewares=${PCCTL_STACK:-netdata}-auth
        - traefik.http.middlewares.${PCCTL_STACK:-netdata}-auth.basicauth.users=admin:${ADMIN_PASSWORD_BCRYPT}
        - org.personalcontainers.auth=if-available
        - traefik.http.services.${PCCTL_STACK:-netdata}.loadbalancer.server.port=19999
  agent:
    <<: *netdata
    hostname: "{{.Node.Hostname}}"
    configs:
      - {source: agent, target: /etc/netdata/netdata.conf}
      - {source: send, target: /etc/netdata/stream.conf}
    volumes:
      # Holds the ID by which the parent recognizes the node.
      - agent:/var/lib/netdata
      - /:/host/root:ro
      - /proc:/host/proc:ro
      - /sys:/host/sys:ro
      - /etc/os-release:/host/etc/os-release:ro
      # For the names of containers.
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy:
      mode: global
      resources: {limits: {memory: 192M}}
configs:
  parent:
    content: |
      [db]
        mode = dbengine
        storage tiers = 1
        dbengine multihost disk space MB = 512
      [ml]
        enabled = no
      [logs]
        access = none
      [plugins]
        enable running new plugins = no
        proc = no
        diskspace = no
        cgroups = no
        tc = no
        statsd = no
  agent:
    content: |
      [db]
        mode = ram
        retention = 300
        update every = 2
      [web]
        bind to = 127.0.0.1
      [ml]
        enabled = no
      [health]
        enabled = no
      [logs]
        access = none
      [plugins]
        enable running new plugins = no
        tc = no
        statsd = no
  # The API key only selects this section. It is not a secret.
  receive:
    content: |
      [7d1f5c0e-3b6a-4e52-9a47-c08e2f6b91d3]
        enabled = yes
  send:
    content: |
      [stream]
        enabled = yes
        destination = tasks.parent:19999
        api key = 7d1f5c0e-3b6a-4e52-9a47-c08e2f6b91d3
volumes:
  # Metrics are written constantly and are not worth replicating.
  parent: {x-storage: local}
  metrics: {x-storage: local}
  agent: {}
networks:
  proxy_isolated: {external: true}
