include: [other.yml]
services:
  a: {image: a, env_file: [{path: a, format: raw}, {required: false}]}
  b: {image: b, mem_limit: 64m, cpus: 0.5, scale: 2, replicas: 2}
  c: {image: c, volumes_from: [a], volume_driver: x}
  d: {image: d, label_file: x, models: [a], memswap_limit: 1g, cpu_shares: 2}
  e:
    image: e
    deploy: {resources: {reservations: {devices: [{capabilities: [gpu]}]}}}
  f: {build: .}
  g: {}
  h:
  i: {image: i, network_mode: "service:vpn"}
  j: {image: j, network_mode: host}
  k: {image: k, network_mode: none}
  l: {image: l, network_mode: "${MODE:-proxy}"}
networks:
  lan: {driver: macvlan}
  host: {driver: host}
