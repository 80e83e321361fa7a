services:
  application:
    image: "ghost:6"
    hostname: blog
    networks:
      - default
      - proxy_traefik
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.application.rule: "Host(`blog.example.org`) || Host(`www.example.org`)"
        traefik.http.services.application.loadbalancer.server.port: "2368"
        org.personalcontainers.content: "805bbb7881fc6fce8db2b65ac33df5fb696d495e6ebcf26ff6a8552f0692f16e"
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
  cache:
    image: "valkey/valkey:8"
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "87e417793bf43fa475fc4dee92accd42a22f8b6e4ab690e3fdd62b92a6ad910a"
networks:
  proxy_traefik:
    external: true
