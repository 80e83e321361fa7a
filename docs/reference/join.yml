# join.yml reference
#
# join.yml configures which cluster a node joins. The agent sends a join request at boot and
# retries every few seconds until the node is admitted. All three keys are required:
#
#     cluster: home
#     key: pc-0000-0000-0000-0000-0000-0000-0000
#     managers: [192.168.1.11]
#
# Save it as /etc/personal-containers/join.yml, readable only by root. On a Raspberry Pi you can
# use /boot/firmware/personal-containers.yml instead; the agent moves it into place when it starts.

# cluster: the cluster name, as in cluster.yml. Nodes of other clusters do not accept the request.
cluster: home

# key: a join key from "pcctl cluster key". The key below is only a placeholder.
# By default, the first key expires 24 hours after bootstrap. Later keys have their own lifetime
# and node limit. Case and hyphens are ignored, and a checksum detects typing errors.
# A key has 130 random bits and is never sent over the network: each side proves that it has it.
key: pc-0000-0000-0000-0000-0000-0000-0000

# managers: host names or IP addresses of the manager nodes. The agent skips its own name and keeps
# retrying the others, so all nodes can use the same file and boot in any order.
# The default port is 7671. For a different port, write pi1.example.org:17671.
# Names that end in .local need the package libnss-mdns on each node. "pcctl node install" adds it.
# Otherwise, run: sudo apt install libnss-mdns avahi-daemon
managers: [pi1.local, 192.168.1.11, pi2.local, pi3.local]
