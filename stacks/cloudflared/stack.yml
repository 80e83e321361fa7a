# Two connectors of a Cloudflare Tunnel. Its routes are configured in Cloudflare's dashboard.
x-catalogue: {title: Cloudflare Tunnel, category: Network, tested: false}
x-settings:
  TUNNEL_TOKEN:
    type: secret
    question: Token of the tunnel
  CLOUDFLARED_VERSION: {default: 2026.8.2}
x-notes: |
  To route your domains through the tunnel, see: pcctl stack catalogue cloudflared
services:
  connector:
    image: cloudflare/cloudflared:${CLOUDFLARED_VERSION}
    command: [tunnel, --metrics, "127.0.0.1:2000", run, --token-file, /run/secrets/token]
    secrets: [token]
    networks: [proxy_traefik]
    cap_drop: [ALL]
    read_only: true
    # The connector finishes open requests for 30 seconds.
    stop_grace_period: 35s
    healthcheck:
      test: [CMD, cloudflared, tunnel, --metrics, "127.0.0.1:2000", ready]
      interval: 30s
      retries: 10
      start_period: 1m
    deploy:
      replicas: 2
      resources:
        limits: {memory: 128M}
networks:
  proxy_traefik: {external: true}
secrets:
  token: {environment: TUNNEL_TOKEN}
