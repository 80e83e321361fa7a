# PostgreSQL for other stacks, which connect through the network STACK_clients. No port is published.
x-catalogue: {title: PostgreSQL, category: Development, tested: true}
x-settings:
  POSTGRES_PASSWORD: {type: password}
  POSTGRES_USER: {default: postgres}
  POSTGRES_DB: {default: postgres}
  POSTGRES_NETWORK: {default: ""}
  POSTGRES_MEMORY: {default: 512M}
  POSTGRES_VERSION: {default: "17.11"}
x-notes: |
  Services on the network ${POSTGRES_NETWORK:-${PCCTL_STACK:-postgres}_clients} connect to ${PCCTL_STACK:-postgres}_postgres:5432 as the user ${POSTGRES_USER}.
  To run SQL: pcctl stack exec -it ${PCCTL_STACK:-postgres} postgres psql
services:
  postgres:
    image: postgres:${POSTGRES_VERSION}
    environment:
      # The image reads these three only when it creates the database.
      POSTGRES_PASSWORD_FILE: /run/secrets/password
      POSTGRES_USER: ${POSTGRES_USER}
      POSTGRES_DB: ${POSTGRES_DB}
      PGDATA: /var/lib/postgresql/data
      # The defaults of psql, pg_dump and pg_isready.
      PGUSER: ${POSTGRES_USER}
      PGDATABASE: ${POSTGRES_DB}
    secrets: [password]
    networks: [clients]
    volumes:
      - data:/var/lib/postgresql/data
    shm_size: 128M
    # SIGINT disconnects the clients and shuts down cleanly.
    stop_signal: SIGINT
    stop_grace_period: 1m
    healthcheck:
      # The temporary server that creates the database does not listen on TCP.
      # The image does not sync the line of pg_hba.conf that lets clients connect, so the first check does.
      test:
        - CMD-SHELL
        - >-
          pg_isready --quiet --host=127.0.0.1 &&
          { [ -e /tmp/synced ] || { sync "$$PGDATA/pg_hba.conf" && touch /tmp/synced; }; }
      interval: 10s
      # Crash recovery on an SD card can take minutes.
      start_period: 10m
    deploy:
      resources:
        limits: {memory: "${POSTGRES_MEMORY}"}
networks:
  clients:
    name: ${POSTGRES_NETWORK:-${PCCTL_STACK:-postgres}_clients}
    external: ${POSTGRES_NETWORK:+true}
volumes:
  data: {}
secrets:
  password: {environment: POSTGRES_PASSWORD}
