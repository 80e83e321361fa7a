# Jaeger receives traces from Traefik and from your services. Traefik sends them while a stack with
# the name "tracing" is deployed.
x-catalogue: {title: Jaeger, category: Monitoring, tested: true}
x-settings:
  DOMAIN: {type: domain, question: Domain for Jaeger at jaeger.DOMAIN}
  ADMIN_PASSWORD: {type: password}
  MAX_TRACES: {type: number, default: 10000}
  JAEGER_VERSION: {default: 2.12.0}
x-notes: |
  Use the cluster's login if it appears, or else admin and ADMIN_PASSWORD.
  Traefik restarts on one node at a time, and then sends traces.
  Services on the network proxy_traefik can send theirs to http://tasks.${PCCTL_STACK:-tracing}_jaeger:4318 (OTLP).
services:
  jaeger:
    image: jaegertracing/jaeger:${JAEGER_VERSION}
    command: [--config, /etc/jaeger.yml]
    environment: {GOMEMLIMIT: 200MiB}
    configs:
      - {source: jaeger, target: /etc/jaeger.yml}
    networks: [proxy_traefik]
    cap_drop: [ALL]
    healthcheck:
      test: [CMD, wget, -qO, /dev/null, "http://127.0.0.1:13133/status"]
      interval: 10s
      start_period: 2m
    deploy:
      resources: {limits: {memory: 256M}}
      labels:
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-tracing}.rule=Host(`jaeger.${DOMAIN}`)
        - traefik.http.routers.${PCCTL_STACK:-tracing}.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        - traefik.http.routers.${PCCTL_STACK:-tracing}.middlewares=${PCCTL_STACK:-tracing}-auth
        - traefik.http.routers.${PCCTL_STACK:-tracing}.observability.tracing=false
        - traefik.http.middlewares.${PCCTL_STACK:-tracing}-auth.basicauth.users=admin:${ADMIN_PASSWORD_BCRYPT}
        - org.personalcontainers.auth=if-available
        - traefik.http.services.${PCCTL_STACK:-tracing}.loadbalancer.server.port=16686
configs:
  jaeger:
    content: |
      service:
        extensions: [jaeger_storage, jaeger_query, healthcheckv2]
        pipelines:
          traces: {receivers: [otlp], processors: [batch], exporters: [jaeger_storage_exporter]}
      extensions:
        jaeger_storage:
          backends:
            main: {memory: {max_traces: ${MAX_TRACES}}}
        jaeger_query:
          storage: {traces: main}
          http: {endpoint: "0.0.0.0:16686"}
          grpc: {endpoint: "127.0.0.1:16685"}
        healthcheckv2:
          use_v2: true
          http: {endpoint: "127.0.0.1:13133"}
      receivers:
        otlp:
          protocols:
            grpc: {endpoint: "0.0.0.0:4317"}
            http: {endpoint: "0.0.0.0:4318"}
      processors:
        batch: {}
      exporters:
        jaeger_storage_exporter: {trace_storage: main}
networks:
  proxy_traefik: {external: true}
