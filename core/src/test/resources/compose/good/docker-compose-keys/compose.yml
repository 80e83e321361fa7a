services:
  web:
    image: registry.example.org/web:1
    build: .
    container_name: shop-web
    depends_on:
      db: {condition: service_healthy}
      migrate: {condition: service_completed_successfully}
    links: ["db:database", cache]
    expose: [80]
    ports: ["8080:80", {target: 443, published: "8443", host_ip: 0.0.0.0}]
    mem_limit: 256m
    mem_reservation: 64m
    cpus: .5
    pids_limit: 100
    scale: 2
    restart: unless-stopped
  migrate:
    image: registry.example.org/web:1
    depends_on: [db]
  db:
    image: example/db
    container_name: shop-db
    networks: [default, lan]
    ports: ["127.0.0.1:5432:5432", "[::1]:5433:5432", {target: 1, published: 1, host_ip: 127.0.0.1}]
    shm_size: 1.5g
    mem_limit: 1g
    deploy: {resources: {limits: {memory: 2g}}}
  cache: {image: example/cache, container_name: cache, restart: "no"}
  discovery: {image: example/mdns, container_name: mdns, network_mode: host, ports: ["5353:5353"]}
  monitor: {image: example/monitor, container_name: mon, networks: [outside]}
networks:
  lan: {}
  outside: {external: true, name: host}
