# Nextcloud with PostgreSQL. The web server starts only after the installation.
x-catalogue: {title: Nextcloud, category: Files, tested: false}
x-external-host-names: ["${NEXTCLOUD_DOMAIN}"]
x-container-port: 80
x-settings:
  NEXTCLOUD_DOMAIN:
    type: domain
    question: Host name for Nextcloud, such as cloud.example.org
  ADMIN_PASSWORD: {type: password}
  DB_PASSWORD: {type: password}
  NEXTCLOUD_FILES: {default: "/opt/docker/services/${PCCTL_STACK:-nextcloud}/files"}
  NEXTCLOUD_MEMORY: {default: 2G}
  NEXTCLOUD_VERSION: {default: 35.0.3}
  POSTGRES_VERSION: {default: "17.11"}
x-notes: |
  Log in as admin with ADMIN_PASSWORD.
services:
  application:
    image: nextcloud:${NEXTCLOUD_VERSION}-apache
    entrypoint: [sh, /etc/stack/start.sh]
    environment:
      NEXTCLOUD_ADMIN_USER: admin
      NEXTCLOUD_ADMIN_PASSWORD_FILE: /run/secrets/admin_password
      NEXTCLOUD_DATA_DIR: /var/www/data
      POSTGRES_HOST: ${PCCTL_STACK:-nextcloud}_db
      POSTGRES_DB: nextcloud
      POSTGRES_USER: postgres
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
      # Overrides config.php, which has the old host after a restore under another name.
      NC_dbhost: ${PCCTL_STACK:-nextcloud}_db
      OVERWRITEHOST: ${NEXTCLOUD_DOMAIN}
      OVERWRITEPROTOCOL: https
      OVERWRITECLIURL: https://${NEXTCLOUD_DOMAIN}
    configs:
      - {source: start, target: /etc/stack/start.sh}
      - {source: grow, target: /etc/stack/grow.sh}
      - {source: redirects, target: /etc/apache2/conf-enabled/dav-redirects.conf}
    secrets: [admin_password, db_password]
    networks: [backend]
    volumes:
      - html:/var/www/html
      - ${NEXTCLOUD_FILES}:/var/www/data
    healthcheck:
      test: [CMD-SHELL, "curl -fsS http://localhost/status.php | grep -q '\"installed\":true'"]
      interval: 10s
      retries: 12
      start_period: 30m
    deploy:
      restart_policy: {delay: 5s}
      # The image refuses to start with the data of a newer version.
      update_config: {failure_action: pause}
      resources:
        limits: {memory: "${NEXTCLOUD_MEMORY}"}
  db:
    image: postgres:${POSTGRES_VERSION}
    environment:
      POSTGRES_DB: nextcloud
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
        limits: {memory: 512M}
networks:
  backend: {}
volumes:
  html: {}
  db: {}
configs:
  start: {file: ./start.sh}
  grow: {file: ./grow.sh}
  # Nextcloud's .htaccess redirects these paths to plain HTTP, because Apache does not see the TLS.
  redirects:
    content: |
      RedirectMatch 301 ^/[.]well-known/(caldav|carddav) https://${NEXTCLOUD_DOMAIN}/remote.php/dav/
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
  db_password: {environment: DB_PASSWORD}
