services:
  db:
    image: "postgres:17"
    volumes:
      - "data:/var/lib/postgresql/data"
      - "cache:/cache"
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: "787d1452f3c18999bec83bb0fa43ebe05b1cbbde306c889d263f5515682894b2"
volumes:
  data:
    x-storage: block
    x-size: 1610612736
  cache:
    x-storage: local
    x-size: 1073741824
