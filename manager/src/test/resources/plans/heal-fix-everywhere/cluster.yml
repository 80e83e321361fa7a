# All self-heal daemons have the heal fix, and the operator has turned on healing in the mounts.
cluster: home
nodes:
  pi1: {address: 192.168.1.11}
  pi2: {address: 192.168.1.12, labels: {media: "true"}}
  pi3: {address: 192.168.1.13}
networks:
  lan: {driver: macvlan, subnet: 192.168.1.0/24, gateway: 192.168.1.1, parent: eth0, pool: 192.168.1.208/28}
