services:
  web:
    image: "registry.example.org/web:1"
    depends_on:
      db:
        condition: service_healthy
      migrate:
        condition: service_completed_successfully
    ports:
      - "8080:80"
      - target: 443
        published: 8443
    restart: unless-stopped
    networks:
      default:
        aliases:
          - shop-web
    deploy:
      replicas: 2
      resources:
        limits:
          cpus: ".5"
          memory: "256m"
          pids: 100
        reservations:
          memory: "64m"
      restart_policy:
        delay: "3s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "0ffc198311feb44c15c025f08cb8fe1e8a7c0a754dcd79d9676155a60d4e0f0d"
  migrate:
    image: "registry.example.org/web:1"
    depends_on:
      - db
    deploy:
      mode: replicated-job
      restart_policy:
        delay: "3s"
      labels:
        org.personalcontainers.content: "78741612d5f22349967ea7d5e682a4174097fb7ce36fd3d8bdf9818587c92e41"
  db:
    image: example/db
    networks:
      default:
        aliases:
          - database
          - shop-db
      lan:
        aliases:
          - database
          - shop-db
    ports: []
    deploy:
      resources:
        limits:
          memory: "2g"
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: a7af2755034c80360a5d81e54ee09ebd2cde1fcc7744292adaf01abd59a57026
    volumes:
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 1610612736
  cache:
    image: example/cache
    restart: "no"
    deploy:
      restart_policy:
        condition: none
        delay: "0s"
      update_config:
        failure_action: continue
        order: start-first
      labels:
        org.personalcontainers.content: "131ec498d423a50023d051a5abe6434a8b64471060fd86ae842ab18ffbf33c68"
  discovery:
    image: example/mdns
    networks:
      - host
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: "74d05793e454048686c86bace3955945a052a75f5b385c247f8fa51b0e0beabc"
  monitor:
    image: example/monitor
    networks:
      outside: {}
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "9a0cee0c07f595f13984ee1fdf7dfdd8f3fa727de14fb9a8e6e00b73bcf9daa8"
networks:
  lan: {}
  outside:
    external: true
    name: host
  host:
    name: host
    external: true
