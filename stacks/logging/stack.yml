# Telegraf reads the logs of all containers on every node, and sends them to VictoriaLogs or Loki.
x-catalogue: {title: VictoriaLogs, category: Monitoring, tested: true}
x-settings:
  DOMAIN:
    type: domain
    default: ""
    question: Domain for the log search at logs.DOMAIN (leave empty to disable it)
  ADMIN_PASSWORD: {type: password}
  RETENTION: {default: 14d}
  MAX_DISK_USAGE: {default: 2GiB}
  LOKI_URL: {default: ""}
  LOKI_USER: {default: "", when: LOKI_URL, question: Loki user name (leave empty for no login)}
  LOKI_PASSWORD: {type: secret, default: "", when: LOKI_USER, question: Loki password or token}
  DOCKER_DATA_ROOT: {default: /var/lib/docker}
  VICTORIALOGS_VERSION: {default: v1.52.0}
  TELEGRAF_VERSION: {default: 1.39.3-alpine}
x-notes: >-
  Logs are sent to ${LOKI_URL:-VictoriaLogs (user admin)}.
  They have the labels stack, service, container, node and stream.
services:
  # The image has no program for a health check.
  victorialogs:
    x-unless: ${LOKI_URL:+true}
    image: victoriametrics/victoria-logs:${VICTORIALOGS_VERSION}
    command:
      - -storageDataPath=/data
      - -retentionPeriod=${RETENTION}
      - -retention.maxDiskSpaceUsageBytes=${MAX_DISK_USAGE}
      - -memory.allowedBytes=96MiB
      - -httpAuth.username=admin
      - -httpAuth.password=file:///run/secrets/admin_password
    secrets: [admin_password]
    volumes: [data:/data]
    labels: {org.personalcontainers.backup: "false"}
    networks: [default, proxy_traefik]
    cap_drop: [ALL]
    deploy:
      resources: {limits: {memory: 256M}}
      labels:
        - traefik.enable=${DOMAIN:+true}
        - traefik.http.routers.${PCCTL_STACK:-logging}.rule=Host(`logs.${DOMAIN}`)
        - traefik.http.routers.${PCCTL_STACK:-logging}.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        - traefik.http.services.${PCCTL_STACK:-logging}.loadbalancer.server.port=9428
        - traefik.http.services.${PCCTL_STACK:-logging}.loadbalancer.healthcheck.path=/health
  collector:
    labels: {org.personalcontainers.backup: "false"}
    image: telegraf:${TELEGRAF_VERSION}
    init: true
    # Replaces the image's entry point, because only root can read Docker's log files.
    entrypoint: [sh, /etc/telegraf/start.sh]
    environment:
      NODE: "{{.Node.Hostname}}"
      PUSH_URL: ${LOKI_URL:-http://tasks.victorialogs:9428/insert/loki/api/v1/push?disable_message_parsing=1}
      PUSH_USER: ${LOKI_USER:-admin}
      PUSH_PASSWORD: ${LOKI_PASSWORD:-${ADMIN_PASSWORD}}
    configs:
      - {source: telegraf, target: /etc/telegraf/telegraf.conf}
      - {source: start, target: /etc/telegraf/start.sh}
      - {source: link, target: /etc/telegraf/link-containers.sh}
    volumes:
      - ${DOCKER_DATA_ROOT}/containers:/containers:ro
      - positions:/state
    tmpfs: ["/links:size=4m"]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:8080"]
      interval: 10s
      start_period: 2m
    deploy:
      mode: global
      resources: {limits: {memory: 192M}}
configs:
  telegraf: {file: ./telegraf.conf}
  start: {file: ./start.sh}
  link: {file: ./link-containers.sh}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
volumes:
  # Logs are written constantly, and must stay readable if the replicated storage fails.
  data: {x-storage: local}
  positions: {}
networks:
  proxy_traefik: {external: true}
