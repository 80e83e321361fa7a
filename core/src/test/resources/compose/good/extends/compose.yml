services:
  worker:
    extends: {service: web}
    command: [work]
    environment: [ROLE=worker]
    volumes: ["/srv/worker:/data"]
    networks: {back: {aliases: [jobs]}}
    deploy: {replicas: 3}
  web:
    image: app:1
    command: [serve, --port, "80"]
    environment: {ROLE: web, TZ: UTC}
    volumes: ["/srv/web:/data:ro", "/srv/logs:/logs"]
    networks: [default]
    deploy: {replicas: 1, labels: {team: a}}
  night: {extends: worker, environment: {TZ: CET}}
networks: {back: {}}
