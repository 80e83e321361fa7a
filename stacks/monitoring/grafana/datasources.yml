# Grafana replaces the variables with values from its environment.
apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    url: http://tasks.${STACK}_prometheus:9090
    isDefault: true
    jsonData:
      timeInterval: ${SCRAPE_INTERVAL}
  - name: Alertmanager
    uid: alertmanager
    type: alertmanager
    access: proxy
    url: http://tasks.${STACK}_alertmanager:9093
    jsonData:
      implementation: prometheus
