services:
  application:
    image: "ghost:6"
    hostname: blog
    networks:
      - default
      - proxy_isolated
    deploy:
      labels:
        traefik.enable: "true"
        traefik.http.routers.application.rule: "Host(`blog.example.org`) || Host(`www.example.org`)"
        traefik.http.routers.application.middlewares: application-retry
        traefik.http.middlewares.application-retry.retry.attempts: "3"
        traefik.http.services.application.loadbalancer.server.port: "2368"
        org.personalcontainers.content: "188eebd514bb93a3bff26c6220938a29c7b23f54ae08c4abf88aff656b240257"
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
  proxy_isolated:
    external: true
