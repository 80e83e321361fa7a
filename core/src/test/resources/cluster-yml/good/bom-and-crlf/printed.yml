cluster: home                   # line 2
nodes:
  pi1:
    address: 192.168.1.11       # line 5
    labels: {}                  # default: none
    availability: active        # default: the node runs tasks
managers: auto                  # default: based on the number of nodes, currently 1
networks:
  proxy_traefik:
    driver: overlay             # default: spans all nodes
    subnet: 172.20.20.0/24      # default: rarely used by other networks
    attachable: true            # default: standalone containers can attach
    encrypted: auto             # default: new networks are not encrypted
firewall: true                  # default: cluster ports are restricted to nodes
storage:
  driver: local                 # default: local storage for fewer than three nodes
  volumes:
    docker:
      mount: /opt/docker        # default: the standard location
      replicas: 1               # default: a local directory on each node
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
