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
  pi4:
    address: 192.168.1.14       # line 6
    labels: {}                  # default: none
    availability: active        # default: the node runs tasks
  pi5:
    address: 192.168.1.15       # line 7
    labels: {}                  # default: none
    availability: active        # default: the node runs tasks
managers: [pi5]                 # line 8
networks:
  proxy_traefik:
    driver: overlay             # default: spans all nodes
    subnet: 172.20.20.0/24      # default: rarely used by other networks
    attachable: true            # default: standalone containers can attach
    encrypted: auto             # default: new networks are not encrypted
firewall: true                  # default: cluster ports are restricted to nodes
storage:
  driver: gluster               # line 10
  volumes:
    docker:
      mount: /opt/docker        # default: the standard location
      replicas: 3               # default: one on each listed node
      bricks: /gluster/volumes  # default: the same for all volumes
      tree: standard            # default: directories for config, logs, services and private
      nodes: [pi1, pi3, pi5]    # line 12
    media:
      mount: /srv/media         # line 15
      replicas: 3               # default: tolerates the loss of one node
      bricks: /media/usb        # line 15
      tree: none                # default: an empty volume
    safe:
      mount: /srv/safe          # line 14
      replicas: 5               # line 14
      bricks: /gluster/volumes  # default: the same for all volumes
      tree: none                # default: an empty volume
    scratch:
      mount: /srv/scratch       # line 13
      replicas: 1               # default: one on each listed node
      bricks: /gluster/volumes  # default: the same for all volumes
      tree: none                # default: an empty volume
      nodes: [pi2]              # line 13
failover:
  after: 6s                     # default: the shortest safe value
ingress:
  nodes: all                    # default: every node accepts requests
  acme: letsencrypt             # default: free and trusted by all browsers
  challenge: http               # default: requires only port 80
  ui: off                       # default: the web UI is only on port 7670
stacks: {}                      # default: none
