# Node-RED. The editor and the HTTP endpoints of flows need a login.
x-catalogue: {title: Node-RED, category: Home automation, tested: true}
x-settings:
  NODE_RED_DOMAIN:
    type: domain
    question: Host name of Node-RED, such as flows.example.org
  ADMIN_PASSWORD: {type: password}
  OPEN_ENDPOINTS: {type: flag, default: "no"}
  TIME_ZONE: {default: UTC}
  VOLUME_SIZE: {default: 128G}
  NODE_RED_MEMORY: {default: 512M}
  NODE_RED_VERSION: {default: 5.0.7}
x-notes: |
  Log in as admin, with the password ADMIN_PASSWORD.
x-external-host-names: ["${NODE_RED_DOMAIN}"]
x-container-port: 1880
services:
  application:
    image: nodered/node-red:${NODE_RED_VERSION}
    command: [--settings, /etc/node-red/settings.js]
    environment:
      OPEN_ENDPOINTS: ${OPEN_ENDPOINTS}
      TZ: ${TIME_ZONE}
    configs:
      - {source: settings, target: /etc/node-red/settings.js}
    secrets: [admin_hash]
    networks: [proxy_isolated]
    volumes:
      - data:/data
    labels:
      org.personalcontainers.backup.exclude: /data/.npm
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:1880/auth/login"]
      interval: 10s
      retries: 6
      start_period: 5m
    deploy:
      resources:
        limits: {memory: "${NODE_RED_MEMORY}"}
      labels:
        - traefik.http.routers.${PCCTL_STACK:-application}.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
networks:
  proxy_isolated: {external: true}
volumes:
  data: {x-size: "${VOLUME_SIZE}"}
configs:
  settings: {file: ./settings.js}
secrets:
  admin_hash: {environment: ADMIN_PASSWORD_BCRYPT}
