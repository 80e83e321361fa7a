services:
  db:
    image: "docker.io/library/mariadb:11"
    volumes:
      - /var/lib/mysql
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
        org.personalcontainers.content: adb59c98bfd3784ff445dad5a1e275fa5d070022ba48ccfdb637fc4eb7d8edcc
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
  cache:
    image: redis
    deploy:
      restart_policy:
        delay: "3s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "3a1969e80e4e37d2bcdd140ac1d9b38b99d4ba7a534466f170c5263651f9b2e6"
  store:
    image: "mongo:8"
    volumes:
      - type: volume
        target: /data/db
    healthcheck:
      test:
        - CMD
        - sh
        - "-c"
        - "# Added by Personal Containers. Arguments: ENGINE SECONDS [COMMAND...], the service's own check.\nengine=$$1 limit=$$2 state=/dev/shm/.personal-containers\nshift 2\n\n# The temporary server that creates a database has no address for other containers, and is not\n# process 1. MariaDB, MySQL and MongoDB listen only after their recovery.\ngrep -hsE ' 0+:0000 0A ' /proc/net/tcp /proc/net/tcp6 | grep -qvE '(00007F|01000000):[0-9A-F]{4} ' ||\n  { grep -qxE 'postgres|mariadbd|mysqld|mongod' /proc/1/comm && grep -q ' 00010000 ' /proc/net/unix; } ||\n  exit 1\n\nif [ \"$$engine\" = postgresql ] && command -v pg_isready >/dev/null; then\n  port=$$(sed -n 4p \"$${PGDATA:-/var/lib/postgresql/data}/postmaster.pid\" 2>/dev/null)\n  ask() { pg_isready -q -p \"$$port\" -U \"$${POSTGRES_USER:-postgres}\" -d postgres \"$$@\"; result=$$?; }\n  ask -h 127.0.0.1\n  [ $$result != 2 ] || ask\n  # After the crash of a backend, the server recovers in the same container.\n  [ $$result != 1 ] || [ ! -e $$state-ready ] || exit 0\n  [ $$result = 0 ] || exit 1\nfi\n\nif \"$$@\"; then\n  touch $$state-ready\n  exit 0\nfi\n\n# Docker ignores failures until the first success, so a check that never passes is enforced here.\nif [ ! -e $$state-ready ]; then\n  [ -e $$state-failing ] || date +%s > $$state-failing\n  [ $$(($$(date +%s) - $$(cat $$state-failing))) -le \"$$limit\" ] || kill 1\nfi\nexit 1\n"
        - sh
        - mongodb
        - "90"
      start_period: "8760h"
      start_interval: "1s"
      interval: "1h"
    deploy:
      labels:
        org.personalcontainers.database: mongodb
        org.personalcontainers.content: a86fe098c572b2c121c98513e5eb8cee87b5b0a38216c0ef3b9c313d0b454c8b
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
  fleeting:
    image: valkey/valkey
    volumes:
      - type: tmpfs
        target: /data
    deploy:
      restart_policy:
        delay: "3s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "704c1eb1330f5c16a3e5685e65226fc69d0acf631d9e9edb992bb6d00175f8d4"
  shared:
    image: "postgres:17"
    volumes:
      - "/opt/docker/services/db:/var/lib/postgresql/data"
    healthcheck:
      test:
        - CMD
        - sh
        - "-c"
        - "# Added by Personal Containers. Arguments: ENGINE SECONDS [COMMAND...], the service's own check.\nengine=$$1 limit=$$2 state=/dev/shm/.personal-containers\nshift 2\n\n# The temporary server that creates a database has no address for other containers, and is not\n# process 1. MariaDB, MySQL and MongoDB listen only after their recovery.\ngrep -hsE ' 0+:0000 0A ' /proc/net/tcp /proc/net/tcp6 | grep -qvE '(00007F|01000000):[0-9A-F]{4} ' ||\n  { grep -qxE 'postgres|mariadbd|mysqld|mongod' /proc/1/comm && grep -q ' 00010000 ' /proc/net/unix; } ||\n  exit 1\n\nif [ \"$$engine\" = postgresql ] && command -v pg_isready >/dev/null; then\n  port=$$(sed -n 4p \"$${PGDATA:-/var/lib/postgresql/data}/postmaster.pid\" 2>/dev/null)\n  ask() { pg_isready -q -p \"$$port\" -U \"$${POSTGRES_USER:-postgres}\" -d postgres \"$$@\"; result=$$?; }\n  ask -h 127.0.0.1\n  [ $$result != 2 ] || ask\n  # After the crash of a backend, the server recovers in the same container.\n  [ $$result != 1 ] || [ ! -e $$state-ready ] || exit 0\n  [ $$result = 0 ] || exit 1\nfi\n\nif \"$$@\"; then\n  touch $$state-ready\n  exit 0\nfi\n\n# Docker ignores failures until the first success, so a check that never passes is enforced here.\nif [ ! -e $$state-ready ]; then\n  [ -e $$state-failing ] || date +%s > $$state-failing\n  [ $$(($$(date +%s) - $$(cat $$state-failing))) -le \"$$limit\" ] || kill 1\nfi\nexit 1\n"
        - sh
        - postgresql
        - "90"
      start_period: "8760h"
      start_interval: "1s"
      interval: "1h"
    deploy:
      labels:
        org.personalcontainers.database: postgresql
        org.personalcontainers.content: c089f75ab04174a55a68e6599380070c1f7e92b9c789b63f64eef6c3bc53aa00
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
    configs:
      - source: pcctl-postgresql-wrapper
        target: /usr/local/sbin/postgres
        mode: 0555
      - source: pcctl-postgresql-wrapper
        target: /usr/local/sbin/initdb
        mode: 0555
  unpinned:
    image: prom/prometheus
    volumes:
      - "/mnt/ssd:/prometheus"
    deploy:
      restart_policy:
        delay: "3s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: d4ef0a86c9979453ac0fbe16d278b28cc14c91cb26d986d5edbe0dd76ce0082f
  safe:
    image: "influxdb:2"
    volumes:
      - "data:/var/lib/influxdb2"
      - "/opt/docker/config/influxdb:/etc/influxdb2"
    deploy:
      restart_policy:
        delay: "3s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: "6a569c6c3635d8f88c72373b1e65c3806a69bb84d6ddc7a18e7dfb2cb7257197"
volumes:
  data: {}
configs:
  pcctl-postgresql-wrapper:
    name: blog_pcctl-postgresql-wrapper-720a737a42d2
    external: true
# config blog_pcctl-postgresql-wrapper-720a737a42d2
