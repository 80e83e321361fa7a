services:
  worker:
    image: "app:1"
    command:
      - work
    environment:
      - "TZ=UTC"
      - "ROLE=worker"
    volumes:
      - "/srv/logs:/logs"
      - "/srv/worker:/data"
    networks:
      default: {}
      back:
        aliases:
          - jobs
    deploy:
      replicas: 3
      labels:
        team: a
        org.personalcontainers.content: b78a60d3e80b24d9c8318a2d09ee5465747e7e63d81430999854fa0ef34dbf6f
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
  web:
    image: "app:1"
    command:
      - serve
      - "--port"
      - "80"
    environment:
      ROLE: web
      TZ: UTC
    volumes:
      - "/srv/web:/data:ro"
      - "/srv/logs:/logs"
    networks:
      - default
    deploy:
      replicas: 1
      labels:
        team: a
        org.personalcontainers.content: a3ed0b9b6b2be934106e629d952936fa9f2af03d3a0230b0723b4eab2c1385a8
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
  night:
    image: "app:1"
    command:
      - work
    environment:
      - "ROLE=worker"
      - "TZ=CET"
    volumes:
      - "/srv/logs:/logs"
      - "/srv/worker:/data"
    networks:
      default: {}
      back:
        aliases:
          - jobs
    deploy:
      replicas: 3
      labels:
        team: a
        org.personalcontainers.content: "15a499a16a181430ced1b2eb3969030378ad22c48fbf9aeae6b5f9f4450789cf"
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
networks:
  back: {}
