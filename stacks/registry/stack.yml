# A private image registry at registry.DOMAIN. The cluster logs in to it.
x-catalogue: {title: Image registry, category: Development, tested: true}
x-settings:
  DOMAIN:
    type: domain
    question: Domain for the registry (registry.DOMAIN)
  ADMIN_PASSWORD: {type: password}
  USERS: {type: login, default: ""}
  GC_HOUR: {type: number, default: 4}
  GC_DELETE_UNTAGGED: {type: flag, default: "no"}
  ENTRYPOINT: {default: websecure}
  PORT: {default: ""}
  REGISTRY_FILES: {default: "/opt/docker/services/${PCCTL_STACK:-registry}"}
  REGISTRY_VERSION: {default: 3.1.1}
x-registry-login:
  registry: registry.${DOMAIN}${PORT:+:${PORT}}
  username: admin
  password: ${ADMIN_PASSWORD}
x-notes: |
  The cluster is logged in. Every node must resolve registry.${DOMAIN} and trust its certificate.
  To push images, first run: docker login registry.${DOMAIN}${PORT:+:${PORT}} --username admin
services:
  registry:
    image: registry:${REGISTRY_VERSION}
    entrypoint: [/bin/sh, /etc/registry/run.sh]
    environment:
      USERS: ${USERS}
      GC_HOUR: ${GC_HOUR}
      GC_DELETE_UNTAGGED: ${GC_DELETE_UNTAGGED}
      OTEL_TRACES_EXPORTER: none
    configs:
      - {source: config, target: /etc/registry/config.yml}
      - {source: run, target: /etc/registry/run.sh}
    secrets: [admin_hash]
    networks: [proxy_isolated]
    volumes:
      # Images are plain files, so the registry can move to another node with the shared volume.
      - ${REGISTRY_FILES}:/var/lib/registry
    stop_grace_period: 15s
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:5001/debug/health"]
      interval: 10s
      start_period: 1m
    deploy:
      # Do not scale: a second replica would accept pushes during garbage collection.
      replicas: 1
      resources:
        limits: {memory: 256M}
      labels:
        # Makes a change of PORT a new revision, which updates the login.
        - registry.port=${PORT}
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-registry}.rule=Host(`registry.${DOMAIN}`)
        - traefik.http.routers.${PCCTL_STACK:-registry}.entrypoints=${ENTRYPOINT}
        - traefik.http.services.${PCCTL_STACK:-registry}.loadbalancer.server.port=5000
networks:
  proxy_isolated: {external: true}
configs:
  config: {file: ./config.yml}
  run: {file: ./run.sh}
secrets:
  admin_hash: {environment: ADMIN_PASSWORD_BCRYPT}
