# Telegraf collects metrics of the host, Docker and HAProxy on every node. InfluxDB stores them.
x-catalogue: {title: InfluxDB, category: Monitoring, tested: true}
x-settings:
  ADMIN_PASSWORD: {type: password}
  RETENTION: {default: 30d}
  INFLUXDB_VERSION: {default: 1.12.4-alpine}
  TELEGRAF_VERSION: {default: 1.39.3-alpine}
x-notes: |
  Run a query: pcctl stack exec ${PCCTL_STACK:-influxdb} influxdb influx -database telegraf -execute 'SHOW MEASUREMENTS'
  Data source for Grafana: http://tasks.${PCCTL_STACK:-influxdb}_influxdb:8086, database telegraf, user admin
services:
  influxdb:
    labels: {org.personalcontainers.backup: "false"}
    image: influxdb:${INFLUXDB_VERSION}
    entrypoint: [sh, /start.sh]
    environment:
      RETENTION: ${RETENTION}
      # The influx client reads these two.
      INFLUX_USERNAME: admin
      INFLUX_PASSWORD: ${ADMIN_PASSWORD}
      INFLUXDB_HTTP_AUTH_ENABLED: "true"
      INFLUXDB_HTTP_LOG_ENABLED: "false"
      INFLUXDB_HTTP_PPROF_ENABLED: "false"
      INFLUXDB_REPORTING_DISABLED: "true"
      # These keep the memory usage low.
      INFLUXDB_DATA_INDEX_VERSION: tsi1
      INFLUXDB_DATA_CACHE_MAX_MEMORY_SIZE: 128m
      INFLUXDB_MONITOR_STORE_ENABLED: "false"
    configs:
      - {source: start, target: /start.sh}
    volumes: [data:/var/lib/influxdb]
    networks: [proxy_traefik]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:8086/ping"]
      interval: 10s
      start_period: 10m
    deploy:
      resources: {limits: {memory: 384M}}
  telegraf:
    image: telegraf:${TELEGRAF_VERSION}
    init: true
    # Replaces the image's entry point, whose user cannot open Docker's socket.
    entrypoint: [telegraf, --config, /etc/telegraf/telegraf.conf, --unprotected, --strict-env-handling]
    environment:
      NODE: "{{.Node.Hostname}}"
      INFLUX_URL: http://tasks.${PCCTL_STACK:-influxdb}_influxdb:8086
      INFLUX_PASSWORD: ${ADMIN_PASSWORD}
      HOST_MOUNT_PREFIX: /host
      HOST_ETC: /host/etc
      HOST_PROC: /host/proc
      HOST_RUN: /host/run
      HOST_SYS: /host/sys
      HOST_VAR: /host/var
    configs:
      - {source: telegraf, target: /etc/telegraf/telegraf.conf}
    volumes: ["/:/host:ro"]
    networks: [proxy_traefik]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:8080"]
      interval: 10s
      start_period: 2m
    deploy:
      mode: global
      resources: {limits: {memory: 192M}}
configs:
  start: {file: ./start.sh}
  telegraf: {file: ./telegraf.conf}
volumes:
  # Metrics are written constantly and are not worth replicating.
  data: {x-storage: local}
networks:
  proxy_traefik: {external: true}
