---
glusterfs_packages:
  Debian: [glusterfs-server, glusterfs-client, nftables, rsync, restic, sqlite3, keepalived]
  Archlinux: [glusterfs, nftables, rsync, restic, sqlite]
