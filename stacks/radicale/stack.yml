# The CalDAV and CardDAV server Radicale. Users see only their own collections.
x-catalogue: {title: Radicale, category: Productivity, tested: true}
x-settings:
  RADICALE_DOMAIN:
    type: domain
    question: Host name of Radicale, such as dav.example.org
  ADMIN_PASSWORD: {type: password}
  USERS: {type: login, default: ""}
  VOLUME_SIZE: {default: 128G}
  RADICALE_VERSION: {default: 3.9.2}
x-notes: |
  Log in as admin, with the password ADMIN_PASSWORD, and create a calendar or an address book.
x-external-host-names: ["${RADICALE_DOMAIN}"]
x-container-port: 5232
services:
  application:
    image: ghcr.io/kozea/radicale:${RADICALE_VERSION}
    entrypoint:
      - sh
      - -c
      - >-
        echo "admin:$$(cat /run/secrets/admin_hash),$$USERS" | tr , '\n' > /tmp/htpasswd &&
        exec /app/bin/python /app/bin/radicale --config /etc/radicale/config
    environment:
      USERS: ${USERS}
    configs:
      - {source: config, target: /etc/radicale/config}
    secrets: [admin_hash]
    networks: [proxy_isolated]
    volumes:
      - data:/var/lib/radicale
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:5232/.web/"]
      interval: 10s
      start_period: 5m
    deploy:
      resources:
        limits: {memory: 256M}
networks:
  proxy_isolated: {external: true}
volumes:
  data: {x-size: "${VOLUME_SIZE}"}
configs:
  config:
    content: |
      [server]
      hosts = 0.0.0.0:5232
      [auth]
      type = htpasswd
      htpasswd_filename = /tmp/htpasswd
      htpasswd_encryption = bcrypt
      [rights]
      type = owner_only
      [storage]
      filesystem_folder = /var/lib/radicale/collections
      [logging]
      level = warning
secrets:
  admin_hash: {environment: ADMIN_PASSWORD_BCRYPT}
