services:
  db:
    image: "postgres:17"
    volumes:
      - "data:/var/lib/postgresql/data"
      - "cache:/cache"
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
        org.personalcontainers.content: dd215719622af83d9449ce821f780cc1d566f4d3bdffa5795c7ea021ca80727f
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
volumes:
  data:
    x-storage: block
    x-size: 1610612736
  cache:
    x-storage: local
    x-size: 1073741824
configs:
  pcctl-postgresql-wrapper:
    name: blog_pcctl-postgresql-wrapper-720a737a42d2
    external: true
# config blog_pcctl-postgresql-wrapper-720a737a42d2
