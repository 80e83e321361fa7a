apiVersion: 1
providers:
  - name: cluster
    type: file
    folder: Cluster
    options:
      path: /etc/grafana/dashboards
