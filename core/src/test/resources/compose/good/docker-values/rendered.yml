services:
  web:
    image: web
    environment:
      EMPTY: ""
      TEXT: "null"
    volumes:
      - "data:/data"
    configs:
      - source: a
        target: /decimal
        mode: 0555
      - source: a
        target: /octal
        mode: 0440
      - source: a
        target: /doubtful
        mode: 0670
    deploy:
      rollback_config:
        failure_action: rollback
        parallelism: 0
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
      labels:
        org.personalcontainers.content: d132466c77067ea613f69744b16c9f03f3fe9915e162b325a5e69dbe732c5b18
    tty: true
    init: false
  twice:
    image: web
    command:
      - echo
      - a
      - a
    environment:
      - "A=2"
      - "A=1"
    networks:
      default:
        aliases:
          - same
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "1f62bd857072185b3e00547acaf4ec57ad9684dea4be06307584bb03ca642e67"
volumes:
  data: {}
configs:
  a:
    name: blog_a-ca978112ca1b
    external: true
# config blog_a-ca978112ca1b
