# cluster.yml reference
#
# cluster.yml describes the desired state of a cluster. This file is a valid example that uses
# every key. Only cluster and nodes are required:
#
#     cluster: home
#     nodes:
#       pi1: {address: 192.168.1.11}
#
# To validate a file and print it with all defaults, run: pcctl cluster show --file cluster.yml
#
# Removing something from the file never deletes it; it is reported as unmanaged. To remove a node,
# run: pcctl node rm
#
# The format is YAML 1.2 in UTF-8, with these rules:
# - Only true and false are booleans; yes, no, on and off are strings.
# - Quote strings that look like booleans or ambiguous numbers (true, 007, 1.10, 1e3).
# - Unknown keys, duplicate keys, anchors, aliases, merge keys (<<), tags (!!str) and multiple
#   documents are errors.
# - The limits are 1,048,576 characters and 12 levels of nesting.

# The cluster name.
# Type: up to 63 lower-case letters, digits and inner hyphens. Required.
cluster: home

# The nodes, by host name (`hostname -s`). Each name is added to /etc/hosts on every node.
# Type: mapping; names follow the rule above and cannot be a number or localhost. Required.
nodes:
  pi1:
    # The node's IP address, which must be unique and static (or reserved in the router).
    # GlusterFS requires IPv4; IPv6 works with local storage. Host names are not allowed.
    # Type: IP address. Required.
    address: 192.168.1.11

    # Swarm node labels, for placement constraints.
    # Type: mapping of strings; keys use letters, digits and inner . / - _. Default: none.
    labels:
      media: "true"
      com.example/disk: ssd

    # Swarm availability. pause accepts no new tasks; drain also moves running tasks away.
    # Type: active, pause or drain. Default: active.
    availability: active
  pi2: {address: 192.168.1.12}
  pi3: {address: 192.168.1.13, availability: drain}
  pi4: {address: 192.168.1.14}

# The nodes that are swarm managers and Raft members. auto selects 1 manager for up to 2 nodes,
# 3 for up to 6, and 5 for more. It keeps existing managers.
# Type: auto, or a list with an odd number of nodes. Default: auto.
managers: [pi1, pi2, pi3]

# Docker networks, by name. proxy_traefik always exists; list it only to change its settings.
# Docker's built-in names (ingress, bridge, host, none, docker_gwbridge) are not allowed.
# Type: mapping; names use lower-case letters, digits, - and _. Default: only proxy_traefik.
networks:
  proxy_traefik:
    # overlay spans all nodes. macvlan gives each container an address on the LAN.
    # Type: overlay or macvlan. Default: overlay.
    driver: overlay

    # The IPv4 subnet; for macvlan, the subnet of the LAN. It must not overlap another network.
    # An overlay subnet also must not contain a node's address or overlap:
    # - Docker's bridges, 172.17.0.0/16 and 172.18.0.0/16;
    # - the swarm's default address pool, 10.0.0.0/8. If nodes use that range, the pool is the first
    #   free one of 172.28.0.0/14, 172.24.0.0/14 and 192.168.128.0/17.
    # Type: subnet. Default: 172.20.20.0/24 for proxy_traefik; chosen by Docker for other overlays.
    # Required for macvlan.
    subnet: 172.20.20.0/24

    # Overlay only: allows standalone containers to attach to the network.
    # Type: true or false. Default: true for proxy_traefik, otherwise false.
    attachable: true

    # Overlay only: encrypts traffic between nodes. auto currently means false.
    # Type: true, false or auto. Default: auto.
    encrypted: auto
  backend: {subnet: 172.20.30.0/24, encrypted: true}
  lan:
    driver: macvlan
    subnet: 192.168.1.0/24

    # Macvlan only: the router's address, inside the subnet.
    # Type: IP address. Required for macvlan.
    gateway: 192.168.1.1

    # Macvlan only: the wired interface that connects each node to the LAN; Wi-Fi does not work.
    # Each interface supports one macvlan network. Nodes where it is missing or unplugged are skipped.
    # Type: interface name. Required for macvlan.
    parent: eth0

    # Macvlan only: the addresses for containers. The pool must be inside the subnet, outside the
    # router's DHCP range, and must not contain the gateway or a node. Each node gets a permanent
    # range of 1 to 4 addresses, so allow 4 for every node that you might add.
    # Type: subnet. Required for macvlan.
    pool: 192.168.1.208/28

    # Macvlan only: fixed addresses for stacks such as pihole. Each must be inside the subnet, and
    # outside the pool and the router's DHCP range. Stacks read pihole1 as ${PCCTL_ADDRESS_PIHOLE1}.
    # Type: mapping from names to IP addresses. Default: none.
    addresses: {pihole1: 192.168.1.53, pihole2: 192.168.1.54}

    # Macvlan only: the config-only network that holds each node's range. pcctl cluster adopt sets it.
    # Type: network name. Default: the network's name followed by -range.
    config: lan-range

# Restricts the internal ports (swarm, GlusterFS, Personal Containers) with a separate nftables
# table. With false, anyone who can reach a node can access its volumes, so disable the firewall
# only on a trusted network.
# Type: true or false. Default: true.
firewall: true

# Storage for container data.
# Type: mapping. Default: GlusterFS with three or more nodes, otherwise local.
storage:
  # gluster replicates each volume and mounts it on all nodes. local uses an unshared directory on
  # each node, at the path of the first brick. An existing local volume stays local until you run
  # pcctl volume replicate. A replicated volume cannot become local.
  # Type: gluster or local. Default: gluster with three or more nodes, otherwise local.
  driver: gluster

  # Authenticates and encrypts Gluster's connections with TLS. Changing it stops the services that
  # use the volumes for about a minute, and needs an approval.
  # Type: true or false. Default: true for a new cluster; an existing or adopted cluster keeps its setting.
  tls: true

  # true makes new named volumes of stacks block volumes, which survive the loss of a node. It adds
  # the volume "blocks" to store them, with the replicas, nodes, arbiter and bricks of the volume at
  # /opt/docker; to change these, list blocks under volumes. false keeps new named volumes on one
  # node; while block volumes exist, you must then list blocks. No effect with the local driver.
  # Type: true or false. Default: the first deployment that needs a block volume sets it to true.
  block_volumes: true

  # Volumes, by name. docker exists unless another volume is mounted at /opt/docker; list it only to
  # change its settings.
  # Type: mapping; names use lower-case letters, digits, - and _ ("all" and "blocks" are reserved). Default: only docker.
  volumes:
    docker:
      # The mount point on every node. It must not be a system directory or overlap another mount
      # point or brick directory.
      # Type: absolute path. Default: /opt/docker for docker. Required for other volumes.
      mount: /opt/docker

      # The number of nodes that store the data. Use an odd number, or 2 with an arbiter: two
      # replicas alone risk split-brain.
      # Type: integer. Default: the length of nodes if set; otherwise 3, 2 with an arbiter, or 1
      # with local storage.
      replicas: 3

      # The parent directory of the bricks, such as /gluster/volumes/docker/brick.1. For a separate
      # disk, add it to /etc/fstab with nofail; no brick is created while that disk is not mounted.
      # Changing bricks, replicas, nodes or arbiter moves the data of a replicated volume.
      # Type: absolute path. Default: /gluster/volumes.
      bricks: /gluster/volumes

      # standard creates the directories config, logs, services and private. none creates nothing.
      # Type: standard or none. Default: standard for docker, otherwise none.
      tree: standard
    media:
      mount: /srv/media
      replicas: 2
      bricks: /media/usb

      # A node that stores only metadata and provides quorum for two replicas.
      # Type: the name of a node that holds no replica. Default: none.
      arbiter: pi3

      # The nodes that hold the replicas, one per replica.
      # Type: list of nodes. Default: the first nodes by name when the volume is created.
      nodes: [pi1, pi4]

# Handling of unreachable nodes.
# Type: mapping. Default: see below.
failover:
  # How long the swarm waits before it reschedules an unreachable node's tasks. The heartbeat period
  # is a third of this. If the swarm leader fails, failover takes longer: about 25 s with 6s.
  # Type: duration from 6s to 1h, such as 7500ms or 1m30s. Default: 6s.
  after: 6s

# Incoming HTTP traffic and TLS certificates.
# Type: mapping. Default: see below.
ingress:
  # The base domain of catalogue stacks, such as admin.DOMAIN for the Traefik dashboard.
  # Type: lower-case domain name. Default: none; deploying the core stack prompts for it.
  domain: example.org

  # The ACME account's e-mail address. If it is set, the cluster orders certificates for the domains
  # in Traefik labels. Let's Encrypt sends no expiry mail; `pcctl cluster status` reports failures.
  # Type: e-mail address. Default: none; no certificates are ordered or renewed.
  email: me@example.org

  # The ingress nodes, which accept HTTP and HTTPS requests.
  # Type: all, or a list of nodes. Default: all.
  nodes: all

  # The floating address, which is always on one node whose ingress responds. Forward your router's
  # ports to it. It must be in the nodes' LAN, and outside the router's DHCP range.
  # Type: IPv4 address. Default: none.
  vip: 192.168.1.10

  # The ACME server that issues certificates. Use letsencrypt-staging for tests.
  # Type: letsencrypt, letsencrypt-staging, or an https:// directory URL. Default: letsencrypt.
  acme: letsencrypt

  # The CA certificate of a private ACME server that the nodes do not already trust.
  # Type: one PEM certificate. Default: none.
  ca: |
    -----BEGIN CERTIFICATE-----
    MIIBkDCCATWgAwIBAgIUDz7l3xUrzkrVuTyHwD9S69uRNbEwCgYIKoZIzj0EAwIw
    HDEaMBgGA1UEAwwRQXV0aG9yaXR5IGF0IGhvbWUwIBcNMjYxMTMwMjIxODEzWhgP
    MjEyNjExMDYyMjE4MTNaMBwxGjAYBgNVBAMMEUF1dGhvcml0eSBhdCBob21lMFkw
    EwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEsmmf8p7XEQTWLBucelJho0nLhdlfgxAO
    0e3vDaGgFUEio8TwwDTeJ+/omZvhHkg80cgP7LMGB3pstNw+ZHIzTKNTMFEwHQYD
    VR0OBBYEFD2iLG/8Z0PCJxCbPG41HOUpEHQgMB8GA1UdIwQYMBaAFD2iLG/8Z0PC
    JxCbPG41HOUpEHQgMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIh
    ANsuF8g84gA4g5sRxp7tKofD8yuAKPOFB70nbvPD5HX1AiEAttI+HS4tkx6kO1Qf
    oIucvldiUgs5QfXZVvVogX382ac=
    -----END CERTIFICATE-----

  # The ACME challenge type. http requires port 80 to be reachable from the internet. dns requires
  # a zone below, but no open port. Wildcard certificates always use dns, and so do the names in
  # these zones if dynamic_dns has address: lan.
  # Type: http or dns. Default: http.
  challenge: http

  # DNS zones in which the cluster can create and delete TXT records for dns challenges.
  # Type: mapping, by domain name. Default: none.
  zones:
    example.org:
      # The DNS provider. Use rfc2136 for a name server that accepts dynamic updates.
      # Type: rfc2136, cloudflare, digitalocean or duckdns. Required.
      provider: rfc2136

      # The name of the secret that holds the API token, or the base64 TSIG key for rfc2136.
      # To create it, run: pcctl secret set dns_key
      # Type: secret name (letters, digits and inner . _ -). Required.
      secret: dns_key

      # rfc2136 only: the name server that accepts updates on port 53.
      # Type: IP address. Required for rfc2136.
      server: 192.168.1.5

      # rfc2136 only: the name of the TSIG key.
      # Type: key name. Required for rfc2136.
      key: acme

      # rfc2136 only: the TSIG algorithm.
      # Type: hmac-sha256, hmac-sha384 or hmac-sha512. Default: hmac-sha256.
      algorithm: hmac-sha256
    example.net: {provider: cloudflare, secret: dns_token}

  # Domains that get a wildcard certificate (*.example.org). Names that it covers get a separate
  # certificate only if the wildcard cannot be issued. A Traefik tls.domains label also requests one.
  # Type: list of domain names without "*.", each in a zone above. Default: none.
  wildcards: [example.org]

  # Keeps the A records of public domains in the zones above at an address of the cluster.
  # See docs/guides/internet.md.
  # Type: mapping. Default: none.
  dynamic_dns:
    # Whether records are updated.
    # Type: true or false. Default: true.
    enabled: true

    # The address of the records: that of the router, or the floating address. Without a floating
    # address, lan selects the first ingress node.
    # Type: public or lan. Default: public.
    address: public

    # Further names to update, even if the cluster did not create their records.
    # Type: list of domain names, each in a zone above. Default: none.
    adopt: [example.org]

    # The secret with a provider's update URL. {address} in the URL stands for the public address.
    # Type: secret name. Default: none.
    url_secret: ddns_url

    # Services that respond with the address of their client. If there are several, two must agree.
    # Type: list of URLs. Default: icanhazip.com, checkip.amazonaws.com and ipify.org.
    lookup: [https://ip.example.org]

  # A second HTTPS entry point, for admin tools and for apps deployed with --internal. See
  # docs/guides/private-services.md. If you remove it, admin tools return to the public entry point,
  # behind their logins, and internal apps become unreachable.
  # Type: mapping. Default: none.
  internal:
    # Each ingress node listens on this address, or on its addresses in this subnet, if it has them.
    # Type: private, 100.64.0.0/10 or loopback address or subnet. Required.
    address: 192.168.1.0/24

    # No stack can publish this port.
    # Type: TCP port, except 22, 80, 443 and the cluster's ports. Default: 8443.
    port: 8443

    # The ACME challenge type for internal names. With dns, a name outside the zones above gets a
    # self-signed certificate. With http, its public DNS record must point to the public ingress.
    # Type: dns or http. Default: dns.
    challenge: dns

  # Serves the web UI and the API at cluster.DOMAIN, on the public or the internal entry point.
  # Requires domain. See docs/guides/web-ui.md.
  # Type: off, public or internal. Default: off; they are only on port 7670 of the managers.
  ui: internal

# Notifications about the findings of `pcctl cluster status`. See docs/guides/alerts.md.
# This file is not encrypted, so write secret:NAME for credentials, and for URLs that are
# credentials. To create the secret, run: pcctl secret set NAME
# Type: mapping. Default: none; nothing is sent.
alerts:
  # How long a finding must last before it is sent.
  # Type: duration, such as 90s or 10m. Default: 3m.
  grace: 3m

  # The lowest severity that is sent. A failed node is a warning. Advice is never sent.
  # Type: warning or critical. Default: warning.
  severity: warning

  # Push notifications through an ntfy server.
  # Type: mapping. Default: none.
  ntfy:
    # The URL of the topic.
    # Type: URL or secret:NAME. Required.
    url: https://ntfy.example.org/home

    # The access token.
    # Type: secret:NAME. Default: none.
    token: secret:ntfy_token

  # E-mail through an SMTP server.
  # Type: mapping. Default: none.
  email:
    # The recipients.
    # Type: e-mail address, or a list of them. Required.
    to: [me@example.org, oncall@example.org]

    # The sender.
    # Type: e-mail address. Default: the first recipient.
    from: cluster@example.org

    # The SMTP server.
    # Type: HOST:PORT. Required.
    server: smtp.example.org:587

    # With starttls and implicit, the server needs a valid certificate for its host name. none is
    # for a relay on a trusted network, and allows no password.
    # Type: starttls, implicit or none. Default: implicit for port 465, otherwise starttls.
    tls: starttls

    # The user name for authentication.
    # Type: string. Default: none. Required with password.
    user: cluster@example.org

    # The password for authentication.
    # Type: secret:NAME. Default: none. Required with user.
    password: secret:smtp_password

  # A POST request for each notification.
  # Type: mapping. Default: none.
  webhook:
    # The URL that receives the request.
    # Type: URL or secret:NAME; slack requires a secret. Required.
    url: secret:webhook_url

    # json sends the findings. slack sends a text message to a Slack-compatible webhook.
    # Type: json or slack. Default: json.
    format: json

    # A bearer token for the Authorization header.
    # Type: secret:NAME. Default: none.
    token: secret:webhook_token

  # The leader calls this URL every minute unless the cluster is CRITICAL. Use a service that
  # notifies you when the calls stop.
  # Type: URL or secret:NAME. Default: none.
  heartbeat: https://ping.example.org/abc

# Unattended maintenance. See docs/guides/maintenance.md.
# Type: mapping. Default: no window, and images are pruned.
maintenance:
  # OS updates, their reboots and automatic image updates start in the three hours from this time.
  # Type: days and a time, or only a time. Default: none; the OS is not updated, and images are at any time.
  window: "Sun 04:00"

  # The time zone of the window.
  # Type: time zone name. Default: UTC.
  time_zone: Europe/Berlin

  # Whether unused images are deleted when Docker's disk is more than 75 % full.
  # Type: true or false. Default: true.
  prune: true

# NAS shares that every node mounts at /mnt/shares/NAME. `pcctl share add` adds one.
# See docs/guides/shares.md.
# Type: mapping from share names. Default: none.
shares:
  photos:
    # Where the share is.
    # Type: nfs://SERVER/PATH or smb://SERVER/SHARE. Required.
    url: smb://192.168.1.20/photos

    # The SMB account.
    # Type: string. Default: none; the nodes connect as a guest.
    user: anna

    # Its password. To change it, name another secret.
    # Type: secret:NAME. Required with user.
    password: secret:nas_password

    # The kernel's mount options, which override the defaults.
    # Type: comma-separated list. Default: none.
    options: uid=33,gid=33

# Backups with restic. `pcctl backup init` adds this section, and stores the credentials.
# See docs/guides/backups.md.
# Type: mapping. Default: none; there are no backups.
backup:
  # Where the backups are. To change it, run `pcctl backup init` again.
  # Type: an absolute path, or a location such as s3:..., sftp:... or rest:.... Required.
  repository: s3:s3.example.org/home

  # When all stacks are backed up.
  # Type: cron schedule, or never. Default: "0 3 * * *".
  schedule: "0 3 * * *"

  # When the last backups are restored into scratch space.
  # Type: cron schedule, or never. Default: "0 4 * * sun".
  restore_test: "0 4 * * sun"

  # The time zone of the schedules.
  # Type: time zone. Default: UTC.
  time_zone: Europe/Berlin

  # The backups that are kept, besides those of the last two days and those that a rollback needs.
  # Type: mapping. Default: the values below.
  keep:
    # The number of days whose last backup is kept.
    # Type: number. Default: 7.
    daily: 7

    # The number of weeks whose last backup is kept.
    # Type: number. Default: 4.
    weekly: 4

    # The number of months whose last backup is kept.
    # Type: number. Default: 6.
    monthly: 6

  # Whether the cluster deletes the other backups. An append-only repository needs false.
  # Type: true or false. Default: true.
  prune: true

  # Set by `pcctl cluster restore`, and removed by `pcctl cluster resume`.
  # Type: true or false. Default: false.
  paused: true

# Variables for all stacks: tz sets ${TZ}. A stack's own value takes precedence. A stack gets a new
# value with its next deployment. Every user can read them, so do not put secrets here.
# Type: mapping of strings; keys use lower-case letters, digits, - and _. Default: none.
variables:
  tz: Europe/Berlin

# Stacks that should be running, by name. Catalogue stacks are deployed automatically if all their
# required settings are set here. Deploy others with `pcctl stack deploy`; the cluster status lists
# the missing ones.
# Type: mapping; names use lower-case letters, digits, - and _. Default: none.
stacks:
  core:
    # Stack settings: traefik_version sets ${TRAEFIK_VERSION} in the compose file. Do not put
    # secrets here; use `pcctl secret set`.
    # Type: mapping of strings; keys use lower-case letters, digits, - and _. Default: none.
    set:
      traefik_version: v3.7.15
