services:
  web:
    image: nginx
    cap_add:
      - NET_ADMIN
    labels:
      traefik.enable: "true"
    networks:
      default:
        aliases:
          - w
          - a
    restart: always
    volumes:
      - type: bind
        source: /srv
        target: /srv
        bind:
          propagation: rslave
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 67108864
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: e447597284719c468ce82a4b1d68336a3639a8a82a50146d81feff0fa1e570a6
  db:
    image: postgres
    restart: always
    deploy:
      restart_policy:
        condition: any
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: dfb3672fc386bc6b9b377e12daed02816b52e1451b8ece8cb7250072f218df8b
networks:
  lan:
    ipam:
      config:
        - subnet: 10.9.0.0/24
