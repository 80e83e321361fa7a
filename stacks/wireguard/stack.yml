# A WireGuard server on one node. Its clients can reach only the internal entry point, whose address
# (ingress.internal.address in cluster.yml) is the node's end of the tunnel.
x-catalogue: {title: WireGuard, category: Network, tested: true}
x-settings:
  WIREGUARD_ENDPOINT:
    question: Public host name or IP address that VPN clients connect to
  WIREGUARD_PORT: {type: number, default: 51820}
  WIREGUARD_NODE: {default: ""}
  WIREGUARD_EXTRA_PORTS: {default: ""}
  WIREGUARD_VERSION: {default: 1.0.20250521-r1-ls110}
x-notes: |
  UDP port ${WIREGUARD_PORT} of ${WIREGUARD_ENDPOINT} must lead to the node that this command shows:
    pcctl stack ps ${PCCTL_STACK:-wireguard}
  To add a client and print its configuration:
    pcctl stack exec ${PCCTL_STACK:-wireguard} server client add laptop
services:
  server:
    # The image provides wg, wg-quick, nft and qrencode. Its own start-up scripts are not used.
    image: linuxserver/wireguard:${WIREGUARD_VERSION}
    entrypoint: [bash, /server.sh]
    environment:
      INTERFACE: pc-wg0
      ADDRESS: ${PCCTL_INTERNAL_ADDRESS:-}
      TCP_PORTS: ${PCCTL_INTERNAL_PORT:-8443}${WIREGUARD_EXTRA_PORTS:+,}${WIREGUARD_EXTRA_PORTS}
      ENDPOINT: ${WIREGUARD_ENDPOINT}
      PORT: ${WIREGUARD_PORT}
    network_mode: host
    cap_add: [NET_ADMIN]
    configs:
      - {source: server, target: /server.sh}
      - {source: client, target: /usr/local/bin/client, mode: 0555}
    volumes: [keys:/config]
    stop_grace_period: 30s
    healthcheck:
      # If the packet filter is lost, swarm replaces the container, which restores it.
      test: [CMD-SHELL, wg show pc-wg0 listen-port && nft list table inet pc_wireguard]
      interval: 10s
      retries: 2
      start_period: 30s
    deploy:
      placement:
        constraints:
          - node.labels.org.personalcontainers.ingress != false
          - node.hostname ${WIREGUARD_NODE:+== }${WIREGUARD_NODE:-!= -}
      resources: {limits: {memory: 64M}}
volumes:
  # The server must stay on the node to which the router forwards its port.
  keys: {x-storage: local}
configs:
  server: {file: ./server.sh}
  client: {file: ./client.sh}
