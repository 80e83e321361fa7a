# Paperless-ngx with SQLite and Redis. The image creates the admin before it starts the web server.
x-catalogue: {title: Paperless-ngx, category: Productivity, tested: false}
x-external-host-names: ["${PAPERLESS_DOMAIN}"]
x-container-port: 8000
x-settings:
  PAPERLESS_DOMAIN:
    type: domain
    question: Host name for Paperless-ngx, such as documents.example.org
  ADMIN_PASSWORD: {type: password}
  SECRET_KEY: {type: password}
  PAPERLESS_FILES: {default: "/opt/docker/services/${PCCTL_STACK:-paperless}"}
  OCR_LANGUAGE: {default: eng}
  TZ: {default: UTC}
  PAPERLESS_MEMORY: {default: 2G}
  PAPERLESS_VERSION: {default: 3.2.1}
  REDIS_VERSION: {default: 8.2.9-alpine}
x-notes: |
  Log in as admin with ADMIN_PASSWORD. Files in ${PAPERLESS_FILES}/consume are imported and then deleted there.
services:
  application:
    image: ghcr.io/paperless-ngx/paperless-ngx:${PAPERLESS_VERSION}
    environment:
      PAPERLESS_URL: https://${PAPERLESS_DOMAIN}
      PAPERLESS_PROXY_SSL_HEADER: '["HTTP_X_FORWARDED_PROTO", "https"]'
      PAPERLESS_ALLAUTH_TRUSTED_CLIENT_IP_HEADER: X-Real-IP
      PAPERLESS_ADMIN_USER: admin
      PAPERLESS_ADMIN_PASSWORD_FILE: /run/secrets/admin_password
      PAPERLESS_SECRET_KEY_FILE: /run/secrets/secret_key
      PAPERLESS_REDIS: redis://${PCCTL_STACK:-paperless}_redis:6379
      PAPERLESS_DBENGINE: sqlite
      # With the default, a power cut can lose committed transactions. This option replaces
      # Paperless's whole list, so the last four values repeat its defaults.
      PAPERLESS_DB_OPTIONS: >-
        init_command=PRAGMA busy_timeout=30000; PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL;
        PRAGMA cache_size=-8000; PRAGMA journal_size_limit=67108864;
        PRAGMA mmap_size=134217728; PRAGMA temp_store=MEMORY
      # inotify does not report files that another machine writes.
      PAPERLESS_CONSUMER_POLLING_INTERVAL: "30"
      PAPERLESS_OCR_LANGUAGE: ${OCR_LANGUAGE}
      PAPERLESS_TIME_ZONE: ${TZ}
    configs:
      - {source: health, target: /etc/stack/health.sh}
    secrets: [admin_password, secret_key]
    networks: [backend]
    volumes:
      - data:/usr/src/paperless/data
      - ${PAPERLESS_FILES}/media:/usr/src/paperless/media
      - ${PAPERLESS_FILES}/consume:/usr/src/paperless/consume
      - ${PAPERLESS_FILES}/export:/usr/src/paperless/export
    stop_grace_period: 30s
    healthcheck:
      test: [CMD, sh, /etc/stack/health.sh]
      interval: 10s
      retries: 12
      start_period: 30m
    deploy:
      # An older version cannot use a migrated database.
      update_config: {failure_action: pause}
      resources:
        limits: {memory: "${PAPERLESS_MEMORY}"}
      labels:
        # The search index cannot be copied consistently. The image rebuilds a missing one.
        org.personalcontainers.backup.exclude: /usr/src/paperless/data/index,/usr/src/paperless/data/log
  redis:
    image: redis:${REDIS_VERSION}
    # The job queue is only in memory, so a power cut leaves no file to repair.
    command: [redis-server, --save, ""]
    networks: [backend]
    tmpfs: [/data]
    healthcheck:
      test: [CMD, redis-cli, -e, ping]
      interval: 5s
      start_period: 1m
    deploy:
      update_config: {order: stop-first}
      resources:
        limits: {memory: 512M}
networks:
  backend: {}
volumes:
  data: {}
configs:
  health: {file: ./health.sh}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
  secret_key: {environment: SECRET_KEY}
