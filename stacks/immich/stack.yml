# Immich with PostgreSQL, Redis and optional machine learning. The health check creates the admin.
x-catalogue: {title: Immich, category: Media, tested: false}
x-external-host-names: ["${IMMICH_DOMAIN}"]
x-container-port: 2283
x-settings:
  IMMICH_DOMAIN:
    type: domain
    question: Host name for Immich, such as photos.example.org
  ADMIN_PASSWORD: {type: password}
  DB_PASSWORD: {type: password}
  IMMICH_FILES: {default: "/opt/docker/services/${PCCTL_STACK:-immich}/files"}
  MACHINE_LEARNING: {type: flag, default: "yes"}
  TZ: {default: UTC}
  IMMICH_MEMORY: {default: 3G}
  IMMICH_VERSION: {default: 3.4.2}
  POSTGRES_VERSION: {default: 14-vectorchord0.4.3-pgvectors0.2.0}
  REDIS_VERSION: {default: 8.2.9-alpine}
x-notes: |
  Log in as admin@${IMMICH_DOMAIN} with ADMIN_PASSWORD. This address keeps the domain of the first deployment.
services:
  application:
    image: ghcr.io/immich-app/immich-server:v${IMMICH_VERSION}
    environment:
      ADMIN_EMAIL: admin@${IMMICH_DOMAIN}
      DB_HOSTNAME: ${PCCTL_STACK:-immich}_db
      DB_DATABASE_NAME: immich
      DB_USERNAME: postgres
      DB_PASSWORD_FILE: /run/secrets/db_password
      REDIS_HOSTNAME: ${PCCTL_STACK:-immich}_redis
      IMMICH_MACHINE_LEARNING_ENABLED: ${MACHINE_LEARNING}
      IMMICH_MACHINE_LEARNING_URL: http://${PCCTL_STACK:-immich}_machine-learning:3003
      TZ: ${TZ}
    configs:
      - {source: health, target: /etc/stack/health.sh}
    secrets: [admin_password, db_password]
    networks: [backend]
    volumes:
      - ${IMMICH_FILES}:/data
    healthcheck:
      test: [CMD, sh, /etc/stack/health.sh]
      interval: 10s
      retries: 12
      # An update can rebuild the search indexes before the server listens.
      start_period: 1h
    deploy:
      # The server exits until the database is up.
      restart_policy: {delay: 5s}
      # An older version cannot use a migrated database.
      update_config: {failure_action: pause}
      resources:
        limits: {memory: "${IMMICH_MEMORY}"}
  machine-learning:
    x-only-if: ${MACHINE_LEARNING}
    image: ghcr.io/immich-app/immich-machine-learning:v${IMMICH_VERSION}
    networks: [backend]
    volumes:
      - models:/cache
    healthcheck:
      test: [CMD, python3, -c, "from urllib.request import urlopen; urlopen('http://localhost:3003/ping')"]
      interval: 10s
      retries: 12
      start_period: 5m
    deploy:
      resources:
        limits: {memory: "${IMMICH_MEMORY}"}
      labels:
        org.personalcontainers.backup: "false"
  db:
    image: ghcr.io/immich-app/postgres:${POSTGRES_VERSION}
    environment:
      POSTGRES_DB: immich
      POSTGRES_USER: postgres
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
      POSTGRES_INITDB_ARGS: --data-checksums
      PGDATA: /var/lib/postgresql/data
    secrets: [db_password]
    networks: [backend]
    volumes:
      - db:/var/lib/postgresql/data
    shm_size: 128M
    stop_signal: SIGINT
    stop_grace_period: 1m
    healthcheck:
      # The image does not sync the line of pg_hba.conf that lets clients connect, so the first check does.
      test:
        - CMD-SHELL
        - >-
          pg_isready --quiet --host=127.0.0.1 --username=postgres &&
          { [ -e /tmp/synced ] || { sync "$$PGDATA/pg_hba.conf" && touch /tmp/synced; }; }
      interval: 5s
      retries: 12
      start_period: 10m
    deploy:
      resources:
        limits: {memory: 2G}
      labels:
        org.personalcontainers.backup.database: postgresql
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
  db:
  models: {}
configs:
  health: {file: ./health.sh}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
  db_password: {environment: DB_PASSWORD}
