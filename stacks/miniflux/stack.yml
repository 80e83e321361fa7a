# The feed reader Miniflux with PostgreSQL.
x-catalogue: {title: Miniflux, category: Productivity, tested: true}
x-settings:
  MINIFLUX_DOMAIN:
    type: domain
    question: Host name of Miniflux, such as feeds.example.org
  ADMIN_PASSWORD: {type: password}
  DB_PASSWORD: {type: password}
  VOLUME_SIZE: {default: 128G}
  MINIFLUX_VERSION: {default: 2.3.3}
  POSTGRES_VERSION: {default: "17.11"}
x-notes: |
  Log in as admin, with the password ADMIN_PASSWORD.
x-external-host-names: ["${MINIFLUX_DOMAIN}"]
x-container-port: 8080
services:
  application:
    image: miniflux/miniflux:${MINIFLUX_VERSION}
    command:
      - sh
      - -c
      # The migration fails until the database runs.
      - >-
        export PGPASSWORD="$$(cat /run/secrets/db_password)";
        until miniflux -migrate; do sleep 2; done;
        exec miniflux
    environment:
      BASE_URL: https://${MINIFLUX_DOMAIN}/
      HTTPS: "1"
      DATABASE_URL: host=${PCCTL_STACK:-miniflux}_db user=miniflux dbname=miniflux sslmode=disable connect_timeout=5
      CREATE_ADMIN: "1"
      ADMIN_USERNAME: admin
      ADMIN_PASSWORD_FILE: /run/secrets/admin_password
    secrets: [admin_password, db_password]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:8080/healthcheck"]
      interval: 10s
      timeout: 10s
      start_period: 10m
    deploy:
      resources:
        limits: {memory: 256M}
  db:
    image: postgres:${POSTGRES_VERSION}
    environment:
      POSTGRES_USER: miniflux
      POSTGRES_DB: miniflux
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
      PGDATA: /var/lib/postgresql/data
    secrets: [db_password]
    volumes:
      - db:/var/lib/postgresql/data
    shm_size: 128M
    # SIGINT disconnects the clients and shuts down cleanly.
    stop_signal: SIGINT
    stop_grace_period: 1m
    healthcheck:
      # The image does not sync the line of pg_hba.conf that lets Miniflux connect, so the first check does.
      test:
        - CMD-SHELL
        - >-
          pg_isready --quiet --host=127.0.0.1 --username=miniflux &&
          { [ -e /tmp/synced ] || { sync "$$PGDATA/pg_hba.conf" && touch /tmp/synced; }; }
      interval: 10s
      start_period: 10m
    deploy:
      resources:
        limits: {memory: 512M}
volumes:
  db: {x-size: "${VOLUME_SIZE}"}
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
  db_password: {environment: DB_PASSWORD}
