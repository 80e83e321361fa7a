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
  apps:
    driver: overlay             # default: spans all nodes
    attachable: false           # default: only services can attach, as in Docker
    encrypted: auto             # default: new networks are not encrypted
  backend:
    driver: overlay             # line 9
    subnet: 172.30.0.0/22       # line 9
    attachable: false           # default: only services can attach, as in Docker
    encrypted: false            # line 9
  cameras:
    driver: macvlan             # line 11
    subnet: 192.168.20.0/24     # line 11
    gateway: 192.168.20.1       # line 11
    parent: eth0.20             # line 11
    pool: 192.168.20.64/30      # line 11
  lan:
    driver: macvlan             # line 10
    subnet: 192.168.1.0/24      # line 10
    gateway: 192.168.1.1        # line 10
    parent: eth0                # line 10
    pool: 192.168.1.240/28      # line 10
  proxy_traefik:
    driver: overlay             # default: spans all nodes
    subnet: 172.20.20.0/24      # default: rarely used by other networks
    attachable: false           # line 7
    encrypted: true             # line 7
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
  after: 6s                     # default: the shortest safe value
ingress:
  nodes: all                    # default: every node accepts requests
  acme: letsencrypt             # default: free and trusted by all browsers
  challenge: http               # default: requires only port 80
  ui: off                       # default: the web UI is only on port 7670
stacks: {}                      # default: none
