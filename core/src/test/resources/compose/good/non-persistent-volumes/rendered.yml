services:
  db:
    image: "docker.io/library/mariadb:11"
    volumes:
      - /var/lib/mysql
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "1d14923cab555d9f5de92ac6b7449035e6e0b64538dc46fdcb8207970dd96d03"
  cache:
    image: redis
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: b6762dd49fd8a52d20c8c633feb615983ec35e184d4dd72a0750c43acbf2ae28
  store:
    image: "mongo:8"
    volumes:
      - type: volume
        target: /data/db
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: c41d2018050857630668ae98c578b7a05ce07e96d1433129869a9e97568b9924
  fleeting:
    image: valkey/valkey
    volumes:
      - type: tmpfs
        target: /data
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: e4d7a56fd9ba461a0a90fd43caa0f5ed445e944e7272cd12647d0088e45dcaf2
  shared:
    image: "postgres:17"
    volumes:
      - "/opt/docker/services/db:/var/lib/postgresql/data"
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: "16135b8defac41a2971ffe6197f71e13a1708035043caae4aae453ce7a615e55"
  unpinned:
    image: prom/prometheus
    volumes:
      - "/mnt/ssd:/prometheus"
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: "19d31800913a3a83caeb68cf475f96b374a604adca494ad25a03f4913bccbe18"
  safe:
    image: "influxdb:2"
    volumes:
      - "data:/var/lib/influxdb2"
      - "/opt/docker/config/influxdb:/etc/influxdb2"
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: "88cb945916aa0063648a5eaad9f25d82185d3c2808d587fa29a0e377a8d62e6c"
volumes:
  data: {}
