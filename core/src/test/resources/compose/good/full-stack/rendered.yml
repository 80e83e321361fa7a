services:
  web:
    image: "ghost:5.120"
    restart: unless-stopped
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
        org.personalcontainers.content: a6ca6539d620f428b420a76e987eabbccff7adbe8fa8af32cce15da2706d1a9d
      placement:
        constraints:
          - "node.labels.media == true"
      update_config:
        order: start-first
        max_failure_ratio: 0.5
        failure_action: rollback
      restart_policy:
        delay: "0s"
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
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: "3975273ebab0e45694152f60f50dc716f63b30c224eb634de8c15eb734e46564"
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
