# Each case has a healthy series too, which must not cause an alert.
rule_files: [rules.yml]
tests:
  - name: a node that is down causes one alert
    input_series:
      - {series: 'up{job="agent",node="pi1"}', values: 1x5}
      - {series: 'up{job="docker",node="pi1"}', values: 0x5}
      - {series: 'up{job="agent",node="pi2"}', values: 0x5}
      - {series: 'up{job="docker",node="pi2"}', values: 0x5}
    alert_rule_test:
      - eval_time: 3m
        alertname: NodeDown
        exp_alerts:
          - exp_labels: {job: agent, node: pi2, severity: critical}
            exp_annotations: {summary: "Node pi2 does not respond. Check its power and network."}
      - eval_time: 3m
        alertname: TargetDown
        exp_alerts:
          - exp_labels: {job: docker, node: pi1, severity: warning}
            exp_annotations: {summary: "Prometheus cannot scrape docker on pi1. Its page /targets shows the error."}
  - name: the leader is lost
    input_series:
      - {series: 'personal_containers_manager_is_leader{node="pi1"}', values: 1x10 0x10}
    alert_rule_test:
      - eval_time: 17m
        alertname: NoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No manager is the leader. Run: pcctl cluster status"}
      - {eval_time: 9m, alertname: NoLeader, exp_alerts: []}
  - name: a finding that no other rule covers
    input_series:
      - {series: 'personal_containers_manager_finding{code="PORT_BLOCKED",severity="warning",subject="node/pi2"}', values: 1x9}
      - {series: 'personal_containers_manager_finding{code="NODE_UNREACHABLE",severity="warning",subject="node/pi3"}', values: 1x9}
      - {series: 'personal_containers_manager_finding{code="CONFIGURATION_NOTICE",severity="info",subject="cluster"}', values: 1x9}
    alert_rule_test:
      - eval_time: 6m
        alertname: HealthFinding
        exp_alerts:
          - exp_labels: {code: PORT_BLOCKED, severity: warning, subject: node/pi2}
            exp_annotations: {summary: "PORT_BLOCKED: node/pi2. Run: pcctl cluster status"}
  - name: a service lacks a task
    input_series:
      - {series: 'personal_containers_manager_service_tasks{service="blog_web",state="desired"}', values: 2x9}
      - {series: 'personal_containers_manager_service_tasks{service="blog_web",state="running"}', values: 1x9}
      - {series: 'personal_containers_manager_service_tasks{service="blog_db",state="desired"}', values: 1x9}
      - {series: 'personal_containers_manager_service_tasks{service="blog_db",state="running"}', values: 1x9}
    alert_rule_test:
      - eval_time: 6m
        alertname: ServiceDegraded
        exp_alerts:
          - exp_labels: {service: blog_web, severity: critical}
            exp_annotations: {summary: "Service blog_web runs too few tasks. Run: pcctl stack ls"}
  - name: a volume is degraded
    input_series:
      - {series: 'personal_containers_manager_bricks{volume="docker",state="unknown"}', values: 1x70}
      - {series: 'personal_containers_manager_bricks{volume="media",state="online"}', values: 3x70}
      - {series: 'personal_containers_manager_heals_pending{volume="docker"}', values: 7x70}
      - {series: 'personal_containers_manager_heals_pending{volume="media"}', values: 0x70}
    alert_rule_test:
      - eval_time: 65m
        alertname: BrickOffline
        exp_alerts:
          - exp_labels: {volume: docker, severity: critical}
            exp_annotations: {summary: "Volume docker has a brick that is not online. Run: pcctl volume status"}
      - eval_time: 65m
        alertname: HealPending
        exp_alerts:
          - exp_labels: {volume: docker, severity: warning}
            exp_annotations: {summary: "Volume docker has had files pending heal for an hour. Run: pcctl volume status"}
  - name: a node is full and hot
    input_series:
      - {series: 'node_filesystem_avail_bytes{node="pi1",mountpoint="/"}', values: 5x15}
      - {series: 'node_filesystem_size_bytes{node="pi1",mountpoint="/"}', values: 100x15}
      - {series: 'node_memory_MemAvailable_bytes{node="pi1"}', values: 5x15}
      - {series: 'node_memory_MemTotal_bytes{node="pi1"}', values: 100x15}
      - {series: 'node_thermal_zone_temp{node="pi1"}', values: 85x15}
      - {series: 'node_filesystem_avail_bytes{node="pi2",mountpoint="/"}', values: 50x15}
      - {series: 'node_filesystem_size_bytes{node="pi2",mountpoint="/"}', values: 100x15}
      - {series: 'node_memory_MemAvailable_bytes{node="pi2"}', values: 50x15}
      - {series: 'node_memory_MemTotal_bytes{node="pi2"}', values: 100x15}
      - {series: 'node_thermal_zone_temp{node="pi2"}', values: 60x15}
    alert_rule_test:
      - eval_time: 11m
        alertname: DiskAlmostFull
        exp_alerts:
          - exp_labels: {node: pi1, mountpoint: /, severity: warning}
            exp_annotations: {summary: "/ on pi1 has 5% of its space left."}
      - eval_time: 11m
        alertname: MemoryLow
        exp_alerts:
          - exp_labels: {node: pi1, severity: warning}
            exp_annotations: {summary: "Node pi1 has 5% of its memory left. Run: pcctl top"}
      - eval_time: 11m
        alertname: TemperatureHigh
        exp_alerts:
          - exp_labels: {node: pi1, severity: warning}
            exp_annotations: {summary: "Node pi1 is at 85°C. Check its cooling."}
  - name: a certificate is not renewed
    input_series:
      - {series: 'personal_containers_manager_certificate_expiry_seconds{name="a.example.org"}', values: 86400x70}
      - {series: 'personal_containers_manager_certificate_expiry_seconds{name="b.example.org"}', values: 2592000x70}
    alert_rule_test:
      - eval_time: 65m
        alertname: CertificateExpiring
        exp_alerts:
          - exp_labels: {name: a.example.org, severity: warning}
            exp_annotations: {summary: "The certificate for a.example.org expires within a week. Run: pcctl cert ls"}
  - name: requests fail behind Traefik and HAProxy
    input_series:
      - {series: 'traefik_service_requests_total{service="blog",code="200"}', values: 0+60x20}
      - {series: 'traefik_service_requests_total{service="blog",code="502"}', values: 0+30x20}
      - {series: 'traefik_service_requests_total{service="blog",code="503"}', values: 0+30x20}
      - {series: 'traefik_service_requests_total{service="wiki",code="404"}', values: 0+60x20}
      - {series: 'haproxy_backend_http_responses_total{proxy="shop",code="2xx"}', values: 0+180x20}
      - {series: 'haproxy_backend_http_responses_total{proxy="shop",code="5xx"}', values: 0+60x20}
    alert_rule_test:
      - eval_time: 15m
        alertname: IngressErrors
        exp_alerts:
          - exp_labels: {service: blog, severity: warning}
            exp_annotations: {summary: "50% of the requests to blog fail. Check its logs."}
          - exp_labels: {service: shop, severity: warning}
            exp_annotations: {summary: "25% of the requests to shop fail. Check its logs."}
