# A subnet router in userspace mode, which needs no device and no capability.
x-catalogue: {title: Tailscale, category: Network, tested: false}
x-settings:
  TAILSCALE_AUTH_KEY:
    type: secret
    question: Auth key from Tailscale's admin console
  TAILSCALE_ROUTES:
    question: Addresses to reach, such as the floating address 192.168.1.10/32
  TAILSCALE_HOSTNAME: {default: cluster}
  TAILSCALE_VERSION: {default: v1.94.2}
x-notes: |
  In Tailscale's admin console, approve the routes of ${TAILSCALE_HOSTNAME}, and disable its key expiry.
services:
  router:
    image: tailscale/tailscale:${TAILSCALE_VERSION}
    environment:
      TS_AUTHKEY: file:/run/secrets/auth_key
      TS_AUTH_ONCE: "true"
      TS_HOSTNAME: ${TAILSCALE_HOSTNAME}
      TS_ROUTES: ${TAILSCALE_ROUTES}
      TS_STATE_DIR: /state
      TS_USERSPACE: "true"
      TS_ENABLE_HEALTH_CHECK: "true"
      TS_LOCAL_ADDR_PORT: 127.0.0.1:9002
    secrets: [auth_key]
    volumes:
      - state:/state
    healthcheck:
      test: [CMD, wget, -qO/dev/null, "http://127.0.0.1:9002/healthz"]
      interval: 30s
      retries: 10
      start_period: 1m
    deploy:
      resources:
        limits: {memory: 256M}
volumes:
  state: {x-size: 256M}
secrets:
  auth_key: {environment: TAILSCALE_AUTH_KEY}
