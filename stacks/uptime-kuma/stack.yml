# Uptime Kuma with SQLite. The health check creates the admin.
x-catalogue: {title: Uptime Kuma, category: Monitoring, tested: false}
x-external-host-names: ["${UPTIME_KUMA_DOMAIN}"]
x-container-port: 3001
x-settings:
  UPTIME_KUMA_DOMAIN:
    type: domain
    question: Host name for Uptime Kuma, such as status.example.org
  ADMIN_PASSWORD: {type: password}
  UPTIME_KUMA_MEMORY: {default: 512M}
  UPTIME_KUMA_VERSION: {default: 2.5.3-slim}
x-notes: |
  Log in as admin with ADMIN_PASSWORD.
services:
  application:
    image: louislam/uptime-kuma:${UPTIME_KUMA_VERSION}
    environment:
      # Skips the page on which any visitor could choose the database.
      UPTIME_KUMA_DB_TYPE: sqlite
    # For the ping monitors.
    cap_add: [NET_RAW]
    configs:
      # Below /app, the script finds the app's Socket.IO client.
      - {source: create_admin, target: /app/create-admin.cjs}
    secrets: [admin_password]
    volumes:
      - data:/app/data
    stop_grace_period: 30s
    healthcheck:
      test:
        - CMD-SHELL
        - >-
          curl -fsS -o /dev/null http://127.0.0.1:3001/ &&
          { test -e /tmp/admin-exists || { node /app/create-admin.cjs && touch /tmp/admin-exists; }; }
      interval: 5s
      retries: 12
      start_period: 10m
    deploy:
      resources:
        limits: {memory: "${UPTIME_KUMA_MEMORY}"}
volumes:
  data: {}
configs:
  create_admin: {file: ./create-admin.cjs}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
