cluster: home                                 # line 1
nodes:
  pi1:
    address: 192.168.1.11                     # line 3
    labels: {}                                # default: none
    availability: active                      # default: the node runs tasks
  pi2:
    address: 192.168.1.12                     # line 4
    labels: {}                                # default: none
    availability: active                      # default: the node runs tasks
  pi3:
    address: 192.168.1.13                     # line 5
    labels: {}                                # default: none
    availability: active                      # default: the node runs tasks
managers: auto                                # default: based on the number of nodes, currently 3
networks:
  proxy_traefik:
    driver: overlay                           # default: spans all nodes
    subnet: 172.20.20.0/24                    # default: rarely used by other networks
    attachable: true                          # default: standalone containers can attach
    encrypted: auto                           # default: new networks are not encrypted
firewall: true                                # default: cluster ports are restricted to nodes
storage:
  driver: gluster                             # default: replicated storage for three or more nodes
  volumes:
    docker:
      mount: /opt/docker                      # default: the standard location
      replicas: 3                             # default: tolerates the loss of one node
      bricks: /gluster/volumes                # default: the same for all volumes
      tree: standard                          # default: directories for config, logs, services and private
failover:
  after: 1m30s                                # line 6
ingress:
  domain: home.example.org                    # line 8
  nodes: [pi1, pi2]                           # line 9
  acme: https://ca.example.org:9000/acme/acme/directory  # line 10
  ca: "-----BEGIN CERTIFICATE-----\nMIIBkDCCATWgAwIBAgIUDz7l3xUrzkrVuTyHwD9S69uRNbEwCgYIKoZIzj0EAwIw\nHDEaMBgGA1UEAwwRQXV0aG9yaXR5IGF0IGhvbWUwIBcNMjYxMTMwMjIxODEzWhgP\nMjEyNjExMDYyMjE4MTNaMBwxGjAYBgNVBAMMEUF1dGhvcml0eSBhdCBob21lMFkw\nEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEsmmf8p7XEQTWLBucelJho0nLhdlfgxAO\n0e3vDaGgFUEio8TwwDTeJ+/omZvhHkg80cgP7LMGB3pstNw+ZHIzTKNTMFEwHQYD\nVR0OBBYEFD2iLG/8Z0PCJxCbPG41HOUpEHQgMB8GA1UdIwQYMBaAFD2iLG/8Z0PC\nJxCbPG41HOUpEHQgMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIh\nANsuF8g84gA4g5sRxp7tKofD8yuAKPOFB70nbvPD5HX1AiEAttI+HS4tkx6kO1Qf\noIucvldiUgs5QfXZVvVogX382ac=\n-----END CERTIFICATE-----\n"  # line 11
  challenge: dns                              # line 23
  zones:
    example.org:
      provider: cloudflare                    # line 25
      secret: dns_token                       # line 25
    home.example.org:
      provider: rfc2136                       # line 26
      secret: home.key                        # line 26
      server: 192.168.1.5                     # line 26
      key: acme                               # line 26
      algorithm: hmac-sha256                  # default: supported by all name servers
  wildcards: [home.example.org]               # line 27
  ui: off                                     # default: the web UI is only on port 7670
stacks: {}                                    # default: none
