services:
  web:
    image: "ghost:5.120"
    restart: unless-stopped
    depends_on:
      db:
        condition: service_healthy
    environment:
      url: https://blog.example.org
      database__connection__password: "pa$$ss"
      PRICE: "costs $$5"
      VERSION: "1.10"
      DEBUG: "false"
      TZ: Europe/Berlin
      A: b
      SITE: blog.example.org
    ports:
      - "80:2368"
      - target: 2369
        published: 8443
        mode: host
      - "6060-6061:7060-7061/udp"
    networks:
      proxy_traefik:
        aliases:
          - ghost
      default:
        aliases:
          - ghost
    volumes:
      - "content:/var/lib/ghost/content"
      - "./theme:/theme:ro"
      - "/etc/localtime:/etc/localtime:ro"
      - type: tmpfs
        target: /tmp
        tmpfs:
          size: 65536
    configs:
      - source: settings
        target: /etc/ghost.json
        mode: 0440
    secrets:
      - db_password
    logging:
      driver: local
      options:
        max-size: "10m"
        max-file: "3"
    healthcheck:
      test:
        - CMD
        - wget
        - "-qO-"
        - "http://localhost:2368"
      interval: "30s"
      retries: 5
    deploy:
      replicas: 3
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: "Host(`blog.example.org`)"
        org.personalcontainers.content: a29cf4a378b389449650bea62574a13a47265f030d14fef61482791bc8786495
      placement:
        constraints:
          - "node.labels.media == true"
      update_config:
        order: start-first
        max_failure_ratio: 0.5
        failure_action: rollback
      restart_policy:
        delay: "3s"
  db:
    image: "mariadb:11"
    command: "--innodb-buffer-pool-size=64M"
    environment:
      - "MARIADB_ROOT_PASSWORD_FILE=/run/secrets/db_password"
      - "TZ=Europe/Berlin"
    volumes:
      - type: volume
        source: data
        target: /var/lib/mysql
    secrets:
      - source: db_password
        mode: 0400
    logging:
      driver: json-file
      options:
        max-size: "10m"
        max-file: "3"
    healthcheck:
      test:
        - CMD
        - sh
        - "-c"
        - "# Added by Personal Containers. Arguments: ENGINE SECONDS [COMMAND...], the service's own check.\nengine=$$1 limit=$$2 state=/dev/shm/.personal-containers\nshift 2\n\n# The temporary server that creates a database has no address for other containers, and is not\n# process 1. MariaDB, MySQL and MongoDB listen only after their recovery.\ngrep -hsE ' 0+:0000 0A ' /proc/net/tcp /proc/net/tcp6 | grep -qvE '(00007F|01000000):[0-9A-F]{4} ' ||\n  { grep -qxE 'postgres|mariadbd|mysqld|mongod' /proc/1/comm && grep -q ' 00010000 ' /proc/net/unix; } ||\n  exit 1\n\nif [ \"$$engine\" = postgresql ] && command -v pg_isready >/dev/null; then\n  port=$$(sed -n 4p \"$${PGDATA:-/var/lib/postgresql/data}/postmaster.pid\" 2>/dev/null)\n  ask() { pg_isready -q -p \"$$port\" -U \"$${POSTGRES_USER:-postgres}\" -d postgres \"$$@\"; result=$$?; }\n  ask -h 127.0.0.1\n  [ $$result != 2 ] || ask\n  # After the crash of a backend, the server recovers in the same container.\n  [ $$result != 1 ] || [ ! -e $$state-ready ] || exit 0\n  [ $$result = 0 ] || exit 1\nfi\n\nif \"$$@\"; then\n  touch $$state-ready\n  exit 0\nfi\n\n# Docker ignores failures until the first success, so a check that never passes is enforced here.\nif [ ! -e $$state-ready ]; then\n  [ -e $$state-failing ] || date +%s > $$state-failing\n  [ $$(($$(date +%s) - $$(cat $$state-failing))) -le \"$$limit\" ] || kill 1\nfi\nexit 1\n"
        - sh
        - mariadb
        - "90"
      start_period: "8760h"
      start_interval: "1s"
      interval: "1h"
    deploy:
      labels:
        org.personalcontainers.database: mariadb
        org.personalcontainers.content: "52dbd09a81fbbfe3c60a77879d4fe78e0dbac4ae5e2ffe30f6773b6a57cf7040"
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
networks:
  proxy_traefik:
    external: true
  default: {}
volumes:
  content: {}
  data:
    driver: local
configs:
  settings:
    name: blog_settings-e8c628edc996
    external: true
  banner:
    name: blog_banner-bd1e96747b76
    external: true
secrets:
  db_password:
    name: blog_db_password-d0a9b1efaa46
    external: true
# config blog_banner-bd1e96747b76
# config blog_settings-e8c628edc996
# secret blog_db_password-d0a9b1efaa46
