services:
  db:
    image: docker.io/library/mariadb:11
    volumes: [/var/lib/mysql]
  cache: {image: redis}
  store:
    image: mongo:8
    volumes:
      - type: volume
        target: /data/db
  fleeting: {image: valkey/valkey, tmpfs: /data}
  shared: {image: "postgres:17", volumes: ["/opt/docker/services/db:/var/lib/postgresql/data"]}
  unpinned: {image: prom/prometheus, volumes: ["/mnt/ssd:/prometheus"]}
  safe:
    image: "influxdb:2"
    volumes: ["data:/var/lib/influxdb2", "/opt/docker/config/influxdb:/etc/influxdb2"]
volumes: {data: {}}
