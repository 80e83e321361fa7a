---
glusterfs_packages:
  Debian: [glusterfs-server, glusterfs-client, nftables, git, jq, rsync, restic, sqlite3, keepalived]
  Archlinux: [glusterfs, nftables, git, jq, rsync, restic, sqlite]
