---
# Copy this file and list your own hosts. Do not publish it if it contains a key.
nodes:
  vars:
    ansible_user: pi
    # The directory with the Personal Containers .deb files.
    packages_directory: "{{ inventory_dir }}/packages"
    # The cluster name, join key and managers (see docs/guides/install.md), the same for all nodes.
    # Omit it for nodes that you admit manually.
    join_file: "{{ inventory_dir }}/join.yml"
    # Users who can run pcctl on the nodes without sudo.
    users_pcctl: [pi]
  hosts:
    pi1: {ansible_host: 192.168.1.11}
    pi2: {ansible_host: 192.168.1.12}
    pi3: {ansible_host: 192.168.1.13}
