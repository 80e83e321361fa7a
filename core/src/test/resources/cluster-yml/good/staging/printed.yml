cluster: home                   # line 1
nodes:
  pi1:
    address: 192.168.1.11       # line 3
    labels: {}                  # default: none
    availability: active        # default: the node runs tasks
  pi2:
    address: 192.168.1.12       # line 4
    labels: {}                  # default: none
    availability: active        # default: the node runs tasks
  pi3:
    address: 192.168.1.13       # line 5
    labels: {}                  # default: none
    availability: active        # default: the node runs tasks
managers: auto                  # default: based on the number of nodes, currently 3
networks:
  proxy_traefik:
    driver: overlay             # default: spans all nodes
    subnet: 172.20.20.0/24      # default: rarely used by other networks
    attachable: true            # default: standalone containers can attach
    encrypted: auto             # default: new networks are not encrypted
firewall: true                  # default: cluster ports are restricted to nodes
storage:
  driver: gluster               # default: replicated storage for three or more nodes
  volumes:
    docker:
      mount: /opt/docker        # default: the standard location
      replicas: 3               # default: tolerates the loss of one node
      bricks: /gluster/volumes  # default: the same for all volumes
      tree: standard            # default: directories for config, logs, services and private
failover:
  after: 7s500ms                # line 7
ingress:
  domain: example.org           # line 6
  nodes: all                    # default: every node accepts requests
  acme: letsencrypt-staging     # line 6
  challenge: http               # default: requires only port 80
  ui: off                       # default: the web UI is only on port 7670
stacks: {}                      # default: none
