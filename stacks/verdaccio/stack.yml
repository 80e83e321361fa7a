# A private npm registry at npm.DOMAIN. Every request for a package needs a login.
x-catalogue: {title: Verdaccio, category: Development, tested: true}
x-settings:
  DOMAIN:
    type: domain
    question: Domain for the npm registry (npm.DOMAIN)
  ADMIN_PASSWORD: {type: password}
  USERS: {type: login, default: ""}
  UPLINK_URL: {default: ""}
  VERDACCIO_VERSION: {default: 6.10.4}
x-notes: |
  The user name is admin. To log in, run: npm login --auth-type=legacy --registry URL
services:
  verdaccio:
    image: verdaccio/verdaccio:${VERDACCIO_VERSION}
    command:
      - sh
      - -c
      - >-
        echo "admin:$$(cat /run/secrets/admin_hash),$$USERS" | tr , '\n' > /tmp/htpasswd &&
        exec verdaccio --config /verdaccio/conf/config.yaml --listen 0.0.0.0:4873
    environment:
      USERS: ${USERS}
    configs:
      - {source: config, target: /verdaccio/conf/config.yaml}
    secrets: [admin_hash]
    networks: [proxy_isolated]
    volumes:
      - storage:/verdaccio/storage
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:4873/-/ping"]
      interval: 15s
      start_period: 3m
    deploy:
      resources:
        limits: {memory: 384M}
      labels:
        - traefik.enable=true
        - traefik.http.routers.${PCCTL_STACK:-verdaccio}.rule=Host(`npm.${DOMAIN}`)
        - traefik.http.routers.${PCCTL_STACK:-verdaccio}.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
        - traefik.http.services.${PCCTL_STACK:-verdaccio}.loadbalancer.server.port=4873
networks:
  proxy_isolated: {external: true}
volumes:
  storage: {}
configs:
  config:
    content: |
      storage: /verdaccio/storage/data
      auth:
        htpasswd:
          file: /tmp/htpasswd
          # Turns off registration.
          max_users: -1
      ${UPLINK_URL:+uplinks:}
        ${UPLINK_URL:+upstream:}
          ${UPLINK_URL:+url: ${UPLINK_URL}}
      packages:
        "**":
          access: $$authenticated
          publish: $$authenticated
          unpublish: $$authenticated
          ${UPLINK_URL:+proxy: upstream}
      max_body_size: 50mb
      log: {type: stdout, format: pretty, level: warn}
secrets:
  admin_hash: {environment: ADMIN_PASSWORD_BCRYPT}
