cluster: home                   # line 1
nodes:
  pi1:
    address: 192.168.1.11       # line 3
    labels: {}                  # default: none
    availability: active        # default: the node runs tasks
  pi2:
    address: 192.168.1.12       # line 4
    labels:
      media: "true"             # line 4
    availability: active        # default: the node runs tasks
  pi3:
    address: 192.168.1.13       # line 5
    labels: {}                  # default: none
    availability: drain         # line 5
managers: auto                  # line 6
networks:
  lan:
    driver: macvlan             # line 9
    subnet: 192.168.1.0/24      # line 9
    gateway: 192.168.1.1        # line 9
    parent: eth0                # line 9
    pool: 192.168.1.208/28      # line 9
  proxy_traefik:
    driver: overlay             # line 8
    subnet: 172.20.20.0/24      # line 8
    attachable: true            # line 8
    encrypted: auto             # default: new networks are not encrypted
firewall: true                  # default: cluster ports are restricted to nodes
storage:
  driver: gluster               # line 11
  volumes:
    docker:
      mount: /opt/docker        # line 13
      replicas: 3               # line 13
      bricks: /gluster/volumes  # line 13
      tree: standard            # line 13
failover:
  after: 6s                     # line 14
ingress:
  domain: example.org           # line 15
  email: me@example.org         # line 15
  nodes: all                    # line 15
  acme: letsencrypt             # line 15
  challenge: http               # line 15
  ui: off                       # default: the web UI is only on port 7670
stacks:
  core:
    set:
      dashboard_user: admin     # line 17
