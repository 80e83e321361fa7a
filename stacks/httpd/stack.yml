# Serves a static website from the cluster volume.
x-catalogue: {title: Static website, category: Websites, tested: true}
x-settings:
  HTTPD_DOMAIN:
    type: domain
    question: Domain of the website
  HTTPD_FILES:
    default: /opt/docker/services/httpd
  HTTPD_REPLICAS:
    type: number
    default: 2
    question: Number of replicas
  HTTPD_CONFIG:
    default: Include conf/httpd.conf
  HTTPD_VERSION:
    default: 2.4.68
services:
  httpd:
    image: httpd:${HTTPD_VERSION}
    command: [httpd-foreground, -f, /usr/local/apache2/conf/stack.conf]
    configs:
      - {source: httpd, target: /usr/local/apache2/conf/stack.conf}
    networks: [proxy_isolated]
    volumes:
      - ${HTTPD_FILES}:/usr/local/apache2/htdocs:ro
    deploy:
      replicas: ${HTTPD_REPLICAS}
      resources:
        limits: {memory: 128M}
      placement:
        preferences:
          - spread: node.id
      # Routers are named after the stack, so that this file can be deployed more than once.
      labels:
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-httpd}.rule=Host(`${HTTPD_DOMAIN}`)
        # HSTS: browsers use only HTTPS for this domain for 180 days.
        - traefik.http.routers.${PCCTL_STACK:-httpd}.middlewares=${PCCTL_STACK:-httpd}-hsts
        - traefik.http.middlewares.${PCCTL_STACK:-httpd}-hsts.headers.stsseconds=15552000
        - traefik.http.services.${PCCTL_STACK:-httpd}.loadbalancer.server.port=80
networks:
  proxy_isolated: {external: true}
configs:
  httpd:
    content: ${HTTPD_CONFIG}
