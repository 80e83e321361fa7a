# To test: promtool test rules rules.test.yml
groups:
  # The same series for Traefik and HAProxy. The label status is 2xx, 3xx and so on.
  - name: ingress
    rules:
      - record: ingress:requests:rate5m
        expr: >-
          sum by (node, service, status) (
            label_replace(rate(traefik_service_requests_total[5m]), "status", "${1}xx", "code", "(.).*")
            or label_replace(
              label_replace(rate(haproxy_backend_http_responses_total[5m]), "status", "$1", "code", "(.*)"),
              "service", "$1", "proxy", "(.*)"))
      - record: ingress:response_bytes:rate5m
        expr: >-
          sum by (node, service) (
            rate(traefik_service_responses_bytes_total[5m])
            or label_replace(rate(haproxy_backend_bytes_out_total[5m]), "service", "$1", "proxy", "(.*)"))
      - record: ingress:response_seconds:mean
        expr: >-
          sum by (node, service) (rate(traefik_service_request_duration_seconds_sum[5m]))
            / (sum by (node, service) (rate(traefik_service_request_duration_seconds_count[5m])) > 0)
          or max by (node, service) (
            label_replace(haproxy_backend_response_time_average_seconds, "service", "$1", "proxy", "(.*)"))
  - name: alerts
    rules:
      - alert: NodeDown
        expr: up{job="agent"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} does not respond. Check its power and network."
      - alert: TargetDown
        expr: up == 0 unless on (node) up{job="agent"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.job }} on {{ $labels.node }}. Its page /targets shows the error."
      - alert: NoLeader
        expr: absent(personal_containers_manager_is_leader == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No manager is the leader. Run: pcctl cluster status"
      - alert: ServiceDegraded
        expr: >-
          max by (service) (personal_containers_manager_service_tasks{state="running"})
          < max by (service) (personal_containers_manager_service_tasks{state="desired"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Service {{ $labels.service }} runs too few tasks. Run: pcctl stack ls"
      - alert: BrickOffline
        expr: sum by (volume) (personal_containers_manager_bricks{state!="online"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Volume {{ $labels.volume }} has a brick that is not online. Run: pcctl volume status"
      - alert: HealPending
        expr: max by (volume) (personal_containers_manager_heals_pending) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Volume {{ $labels.volume }} has had files pending heal for an hour. Run: pcctl volume status"
      - alert: DiskAlmostFull
        expr: >-
          min by (node, mountpoint) (node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs"} / node_filesystem_size_bytes) < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.node }} has {{ $value | humanizePercentage }} of its space left."
      - alert: MemoryLow
        expr: min by (node) (node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes) < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has {{ $value | humanizePercentage }} of its memory left. Run: pcctl top"
      - alert: TemperatureHigh
        expr: max by (node) (node_thermal_zone_temp) > 80
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is at {{ $value | humanize }}°C. Check its cooling."
      - alert: CertificateExpiring
        expr: max by (name) (personal_containers_manager_certificate_expiry_seconds) < 7 * 86400 > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate for {{ $labels.name }} expires within a week. Run: pcctl cert ls"
      - alert: IngressErrors
        expr: >-
          sum by (service) (ingress:requests:rate5m{status="5xx"}) / sum by (service) (ingress:requests:rate5m) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.service }} fail. Check its logs."
      - alert: HealthFinding
        # The other rules cover the excluded codes.
        expr: >-
          max by (code, severity, subject) (personal_containers_manager_finding{severity!="info",
          code!~"NODE_UNREACHABLE|QUORUM_LOST|SERVICE_DEGRADED|VOLUME_DEGRADED|HEAL_STALLED|DISK_FILLING"})
        for: 5m
        annotations:
          summary: "{{ $labels.code }}: {{ $labels.subject }}. Run: pcctl cluster status"
      - alert: Heartbeat
        expr: vector(1)
        annotations:
          summary: Always fires, and is sent only to HEARTBEAT_URL.
