# Prometheus scrapes the nodes, the cluster's daemons and every service with the label
# prometheus.io/scrape. No port is published.
x-catalogue: {title: Prometheus and Grafana, category: Monitoring, tested: true}
x-settings:
  DOMAIN: {type: domain, question: Domain for grafana.DOMAIN and prometheus.DOMAIN}
  ADMIN_PASSWORD: {type: password}
  GRAFANA: {type: flag, default: "yes"}
  SCRAPE_INTERVAL: {default: 30s}
  RETENTION: {default: 15d}
  RETENTION_SIZE: {default: 1GB}
  PROMETHEUS_MEMORY: {default: 384M}
  GRAFANA_MEMORY: {default: 768M}
  ALERT_WEBHOOK_URL: {type: secret, default: ""}
  HEARTBEAT_URL: {type: secret, default: ""}
  ALERT_EMAIL: {default: ""}
  SMTP_SERVER: {default: ""}
  SMTP_FROM: {default: ""}
  SMTP_USER: {default: ""}
  SMTP_PASSWORD: {type: secret, default: ""}
  REMOTE_WRITE_URL: {default: ""}
  REMOTE_WRITE_USER: {default: ""}
  REMOTE_WRITE_PASSWORD: {type: secret, default: ""}
  LOGS_PASSWORD: {type: secret, default: ""}
  INFLUXDB_PASSWORD: {type: secret, default: ""}
  PROMETHEUS_VERSION: {default: v3.13.3}
  ALERTMANAGER_VERSION: {default: v0.33.1}
  NODE_EXPORTER_VERSION: {default: v1.12.1}
  CADVISOR_VERSION: {default: v0.60.5}
  GRAFANA_VERSION: {default: 12.4.11}
x-notes: |
  Log in as "admin". To show the password, run: pcctl stack password ${PCCTL_STACK:-monitoring}
  Prometheus has the cluster's login instead, if ingress.ui is set.
  To receive alerts, set ALERT_WEBHOOK_URL or ALERT_EMAIL. See docs/guides/monitoring.md.
services:
  prometheus:
    image: prom/prometheus:${PROMETHEUS_VERSION}
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=${RETENTION}
      - --storage.tsdb.retention.size=${RETENTION_SIZE}
      - --web.external-url=https://prometheus.${DOMAIN}${PCCTL_INTERNAL_PORT:+:${PCCTL_INTERNAL_PORT}}
    # Makes the agent on this node write the targets and a client certificate to the directory below.
    labels: {org.personalcontainers.prometheus: "true", org.personalcontainers.backup: "false"}
    volumes:
      - /var/lib/personal-containers/agent/prometheus:/etc/prometheus/cluster:ro
      - /var/lib/personal-containers/agent/prometheus/hosts:/etc/hosts:ro
      - prometheus:/prometheus
    configs:
      - {source: prometheus, target: /etc/prometheus/prometheus.yml}
      - {source: rules, target: /etc/prometheus/rules.yml}
    networks: [metrics, proxy_traefik]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9090/-/healthy"]
      <<: &timing {interval: 15s, timeout: 10s, retries: 4, start_period: 2m}
    deploy:
      resources: {limits: {memory: "${PROMETHEUS_MEMORY}"}}
      labels:
        - prometheus.io/scrape=true
        - prometheus.io/port=9090
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-monitoring}-prometheus.rule=Host(`prometheus.${DOMAIN}`)
        - traefik.http.routers.${PCCTL_STACK:-monitoring}-prometheus.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        - traefik.http.routers.${PCCTL_STACK:-monitoring}-prometheus.middlewares=${PCCTL_STACK:-monitoring}-auth
        - traefik.http.middlewares.${PCCTL_STACK:-monitoring}-auth.basicauth.users=admin:${ADMIN_PASSWORD_BCRYPT}
        - org.personalcontainers.auth=if-available
        - traefik.http.services.${PCCTL_STACK:-monitoring}-prometheus.loadbalancer.server.port=9090
  # Alertmanager has no login, so it is not on the ingress network. Grafana shows its alerts.
  alertmanager:
    labels: {org.personalcontainers.backup: "false"}
    image: prom/alertmanager:${ALERTMANAGER_VERSION}
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      - --cluster.listen-address=
    volumes: [alertmanager:/alertmanager]
    configs: [{source: alertmanager, target: /etc/alertmanager/alertmanager.yml}]
    networks: [metrics]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9093/-/healthy"]
      <<: *timing
    deploy:
      resources: {limits: {memory: 64M}}
      labels: {prometheus.io/scrape: "true", prometheus.io/port: "9093"}
  node-exporter:
    image: prom/node-exporter:${NODE_EXPORTER_VERSION}
    hostname: "{{.Node.Hostname}}"
    command:
      - --path.rootfs=/host
      - --path.procfs=/host/proc
      - --path.sysfs=/host/sys
      - --collector.filesystem.mount-points-exclude=^/(dev|proc|run|sys|var/lib/(docker|containerd)/.+)($$|/)
      # The network collectors would see only the container. cAdvisor reports the node's traffic.
      - --collector.disable-defaults
      - --collector.cpu
      - --collector.diskstats
      - --collector.filesystem
      - --collector.hwmon
      - --collector.loadavg
      - --collector.meminfo
      - --collector.pressure
      - --collector.stat
      - --collector.thermal_zone
      - --collector.time
      - --collector.uname
      - --collector.vmstat
      - --web.disable-exporter-metrics
    volumes: ["/:/host:ro"]
    networks: [metrics]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:9100/"]
      <<: *timing
    deploy:
      mode: global
      resources: {limits: {memory: 64M}}
      labels: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
  # cAdvisor uses the Docker socket, which is equivalent to root access.
  cadvisor:
    image: ghcr.io/google/cadvisor:${CADVISOR_VERSION}
    command:
      - --docker_only=true
      - --housekeeping_interval=15s
      - --max_housekeeping_interval=15s
      - --enable_metrics=cpu,memory,network,diskIO
      - --store_container_labels=false
      - --whitelisted_container_labels=com.docker.swarm.service.name
    volumes:
      - /:/rootfs:ro
      - /sys:/sys:ro
      - /etc/machine-id:/etc/machine-id:ro
      - /run/docker.sock:/var/run/docker.sock:ro
      - /run/containerd:/run/containerd:ro
    networks: [metrics]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:8080/healthz"]
      <<: *timing
    deploy:
      mode: global
      resources: {limits: {memory: 128M}}
      labels: {prometheus.io/scrape: "true", prometheus.io/port: "8080"}
  grafana:
    x-only-if: ${GRAFANA}
    image: grafana/grafana:${GRAFANA_VERSION}
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/admin_password
      GF_SECURITY_COOKIE_SECURE: "true"
      GF_SERVER_ROOT_URL: https://grafana.${DOMAIN}${PCCTL_INTERNAL_PORT:+:${PCCTL_INTERNAL_PORT}}
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/nodes.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      # Grafana would serve /metrics without a login.
      GF_METRICS_ENABLED: "false"
      GF_PLUGINS_PREINSTALL: ${LOGS_PASSWORD:+victoriametrics-logs-datasource}
      # Used in the data sources.
      LOGS_PASSWORD: ${LOGS_PASSWORD}
      INFLUXDB_PASSWORD: ${INFLUXDB_PASSWORD}
      STACK: ${PCCTL_STACK:-monitoring}
      SCRAPE_INTERVAL: ${SCRAPE_INTERVAL}
    volumes: [grafana:/var/lib/grafana]
    secrets: [admin_password]
    configs:
      - {source: datasources, target: /etc/grafana/provisioning/datasources/datasources.yml}
      - {source: other-stacks, target: /etc/grafana/provisioning/datasources/other-stacks.yml}
      - {source: dashboards, target: /etc/grafana/provisioning/dashboards/dashboards.yml}
      - {source: nodes, target: /etc/grafana/dashboards/nodes.json}
      - {source: containers, target: /etc/grafana/dashboards/containers.json}
      - {source: ingress, target: /etc/grafana/dashboards/ingress.json}
      - {source: storage, target: /etc/grafana/dashboards/storage.json}
    networks: [metrics, proxy_traefik]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:3000/api/health"]
      <<: *timing
      # The first start creates the database, which takes minutes on an SD card.
      start_period: 10m
    deploy:
      resources: {limits: {memory: "${GRAFANA_MEMORY}"}}
      labels:
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-monitoring}-grafana.rule=Host(`grafana.${DOMAIN}`)
        - traefik.http.routers.${PCCTL_STACK:-monitoring}-grafana.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        - traefik.http.services.${PCCTL_STACK:-monitoring}-grafana.loadbalancer.server.port=3000
networks:
  metrics: {driver: overlay}
  proxy_traefik: {external: true}
volumes:
  # Alerts must keep working if the replicated storage fails.
  prometheus: {x-storage: local}
  alertmanager: {x-storage: local}
  grafana: {}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
configs:
  rules: {file: ./rules.yml}
  datasources: {file: ./grafana/datasources.yml}
  other-stacks:
    content: |
      apiVersion: 1
      prune: true
      datasources:
      ${LOGS_PASSWORD:+  - name: Logs
          uid: logs
          type: victoriametrics-logs-datasource
          access: proxy
          url: http://tasks.logging_victorialogs:9428
          basicAuth: true
          basicAuthUser: admin
          secureJsonData:
            basicAuthPassword: $$LOGS_PASSWORD}
      ${INFLUXDB_PASSWORD:+  - name: InfluxDB
          uid: influxdb
          type: influxdb
          access: proxy
          url: http://tasks.influxdb_influxdb:8086
          user: admin
          jsonData:
            dbName: telegraf
          secureJsonData:
            password: $$INFLUXDB_PASSWORD}
  dashboards: {file: ./grafana/dashboards.yml}
  nodes: {file: ./dashboards/nodes.json}
  containers: {file: ./dashboards/containers.json}
  ingress: {file: ./dashboards/ingress.json}
  storage: {file: ./dashboards/storage.json}
  prometheus:
    content: |
      global:
        scrape_interval: ${SCRAPE_INTERVAL}
        evaluation_interval: ${SCRAPE_INTERVAL}
      rule_files: [/etc/prometheus/rules.yml]
      alerting:
        alertmanagers:
          - static_configs: [{targets: ["tasks.${PCCTL_STACK:-monitoring}_alertmanager:9093"]}]
      # The files set the labels job, instance and node.
      scrape_configs:
        - job_name: daemons
          file_sd_configs: [{files: [/etc/prometheus/cluster/daemons.json], refresh_interval: 1m}]
          scheme: https
          tls_config:
            ca_file: /etc/prometheus/cluster/identity.pem
            cert_file: /etc/prometheus/cluster/identity.pem
            key_file: /etc/prometheus/cluster/identity.pem
          metric_relabel_configs:
            # Nine tenths of Docker's series describe its internals.
            - {action: drop, source_labels: [__name__], regex: "(grpc|etcd|go)_.*|.*_bucket"}
        - job_name: services
          file_sd_configs: [{files: [/etc/prometheus/cluster/services.json], refresh_interval: 1m}]
          # Without this, Prometheus 3 rejects metrics that have no known Content-Type.
          fallback_scrape_protocol: PrometheusText0.0.4
          metric_relabel_configs:
            - {source_labels: [container_label_com_docker_swarm_service_name], regex: (.+), target_label: service}
            - {action: labeldrop, regex: container_label_com_docker_swarm_service_name}
      ${REMOTE_WRITE_URL:+remote_write:
        - url: "${REMOTE_WRITE_URL}"
          ${REMOTE_WRITE_USER:+basic_auth:
            username: "${REMOTE_WRITE_USER}"
            password: |-
              ${REMOTE_WRITE_PASSWORD}}}
  alertmanager:
    content: |
      route:
        receiver: operator
        group_by: [alertname]
        group_wait: 10s
        repeat_interval: 12h
        routes:
          - {matchers: [alertname = Heartbeat], receiver: heartbeat, group_interval: 1m, repeat_interval: 1m}
      receivers:
        - name: operator
          ${ALERT_WEBHOOK_URL:+webhook_configs:
            - url: "${ALERT_WEBHOOK_URL}"}
          ${ALERT_EMAIL:+email_configs:
            - to: "${ALERT_EMAIL}"
              from: "${SMTP_FROM:-${ALERT_EMAIL}}"
              smarthost: "${SMTP_SERVER:?ALERT_EMAIL requires it, such as smtp.example.org:587}"
              send_resolved: true
              auth_username: "${SMTP_USER}"
              auth_password: |-
                ${SMTP_PASSWORD}}
        - name: heartbeat
          ${HEARTBEAT_URL:+webhook_configs:
            - url: "${HEARTBEAT_URL}"
              send_resolved: false}
