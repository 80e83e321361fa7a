# Prints each request and the container that served it. Use it to test ingress and load balancing.
x-catalogue: {title: whoami, category: Development, tested: false}
x-settings:
  WHOAMI_DOMAIN:
    type: domain
    question: Domain for whoami
  WHOAMI_REPLICAS:
    type: number
    default: 3
    question: Number of replicas
  WHOAMI_VERSION:
    default: v1.11.0
services:
  whoami:
    image: traefik/whoami:${WHOAMI_VERSION}
    networks: [proxy_isolated]
    deploy:
      replicas: ${WHOAMI_REPLICAS}
      resources:
        limits: {memory: 64M}
      placement:
        preferences:
          - spread: node.id
      # Routers are named after the stack, so that this file can be deployed more than once.
      labels:
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-whoami}.rule=Host(`${WHOAMI_DOMAIN}`)
        # HSTS: browsers use only HTTPS for this domain for 180 days.
        - traefik.http.routers.${PCCTL_STACK:-whoami}.middlewares=${PCCTL_STACK:-whoami}-hsts
        - traefik.http.middlewares.${PCCTL_STACK:-whoami}-hsts.headers.stsseconds=15552000
        - traefik.http.services.${PCCTL_STACK:-whoami}.loadbalancer.server.port=80
networks:
  proxy_isolated: {external: true}
