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
  block_volumes: true                         # line 7
  volumes:
    blocks:
      mount: /var/lib/personal-containers-storage/blocks  # default: the block store
      replicas: 2                             # default: the same as volume docker
      bricks: /media/usb                      # default: the same as volume docker
      tree: none                              # default: an empty volume
      arbiter: pi3                            # default: the same as volume docker
      nodes: [pi1, pi2]                       # default: the same as volume docker
    docker:
      mount: /opt/docker                      # default: the standard location
      replicas: 2                             # default: two replicas plus the arbiter
      bricks: /media/usb                      # line 9
      tree: standard                          # default: directories for config, logs, services and private
      arbiter: pi3                            # line 9
      nodes: [pi1, pi2]                       # line 9
failover:
  after: 6s                                   # default: the shortest safe value
ingress:
  nodes: all                                  # default: every node accepts requests
  acme: letsencrypt                           # default: free and trusted by all browsers
  challenge: http                             # default: requires only port 80
  ui: off                                     # default: the web UI is only on port 7670
stacks: {}                                    # default: none
