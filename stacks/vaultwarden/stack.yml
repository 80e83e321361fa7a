# A server for Bitwarden clients. Only invited addresses can register.
x-catalogue: {title: Vaultwarden, category: Productivity, tested: false}
x-external-host-names: ["${VAULTWARDEN_DOMAIN}"]
x-container-port: 80
x-settings:
  VAULTWARDEN_DOMAIN:
    type: domain
    question: Host name for Vaultwarden, such as vault.example.org
  ADMIN_PASSWORD: {type: password}
  VAULTWARDEN_VERSION: {default: 1.37.2}
x-notes: |
  Log in at https://${VAULTWARDEN_DOMAIN}/admin with ADMIN_PASSWORD; there is no user name.
  Invite your email address under Users, then create its account at https://${VAULTWARDEN_DOMAIN}.
services:
  application:
    image: vaultwarden/server:${VAULTWARDEN_VERSION}
    environment:
      DOMAIN: https://${VAULTWARDEN_DOMAIN}
      ADMIN_TOKEN_FILE: /run/secrets/admin_password
      SIGNUPS_ALLOWED: "false"
      # With the default, a power cut can lose a password that was just saved.
      DATABASE_CONN_INIT: PRAGMA busy_timeout = 5000; PRAGMA synchronous = FULL;
    secrets: [admin_password]
    volumes:
      - data:/data
    healthcheck:
      test: [CMD, /healthcheck.sh]
      interval: 5s
      retries: 6
      start_period: 3m
    deploy:
      resources:
        limits: {memory: 384M}
      labels:
        org.personalcontainers.backup.exclude: /data/icon_cache,/data/tmp
volumes:
  data: {}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
