# Syncthing. Its identity and index are in a named volume, and the folders are in SYNCTHING_FILES.
x-catalogue: {title: Syncthing, category: Files, tested: true}
x-settings:
  SYNCTHING_DOMAIN:
    type: domain
    question: Host name of Syncthing's web interface, such as sync.example.org
  ADMIN_PASSWORD: {type: password}
  SYNCTHING_FILES: {default: "/opt/docker/services/${PCCTL_STACK:-syncthing}/files"}
  PUID: {type: number, default: 1000}
  PGID: {type: number, default: 1000}
  SYNC_PORT: {type: number, default: 22000}
  LAN_ADDRESS: {default: ""}
  VOLUME_SIZE: {default: 128G}
  SYNCTHING_MEMORY: {default: 512M}
  SYNCTHING_VERSION: {default: 2.1.3}
x-notes: |
  Log in as admin, with the password ADMIN_PASSWORD. Create folders under /files.
  Devices on the LAN connect to tcp://NODE:${SYNC_PORT}. If LAN_ADDRESS is set, they discover Syncthing.
x-external-host-names: ["${SYNCTHING_DOMAIN}"]
x-container-port: 8384
services:
  application:
    image: syncthing/syncthing:${SYNCTHING_VERSION}
    # The device's name.
    hostname: ${PCCTL_STACK:-syncthing}
    entrypoint: [/bin/sh, /start.sh]
    working_dir: /files
    environment:
      HOME: /files
      PUID: ${PUID}
      PGID: ${PGID}
    configs:
      - {source: start, target: /start.sh}
    secrets: [admin_password]
    networks: [proxy_isolated]
    x-lan-address: ${LAN_ADDRESS}
    ports: ["${SYNC_PORT}:22000"]
    volumes:
      - state:/var/syncthing
      - ${SYNCTHING_FILES}:/files
    labels:
      # If a restored index listed a file that the backup lacks, all devices would delete that file.
      org.personalcontainers.backup.exclude: /var/syncthing/config/index-v2
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:8384/rest/noauth/health"]
      interval: 10s
      retries: 6
      start_period: 10m
    deploy:
      resources:
        limits: {memory: "${SYNCTHING_MEMORY}"}
      labels:
        - traefik.http.routers.${PCCTL_STACK:-application}.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
networks:
  proxy_isolated: {external: true}
volumes:
  state: {x-size: "${VOLUME_SIZE}"}
configs:
  start: {file: ./start.sh}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
