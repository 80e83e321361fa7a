x-defaults: &defaults {tty: yes, init: False}
services:
  web:
    !!merge <<: *defaults
    image: web
    environment:
      EMPTY: ${NOT_SET}
      TEXT: !!str null
    volumes: ["${VOLUME_PATH}data:/data"]
    configs:
      - {source: a, target: /decimal, mode: 365}
      - {source: a, target: /octal, mode: 0o440}
      - {source: a, target: /doubtful, mode: 440}
    deploy: {rollback_config: {failure_action: rollback, parallelism: 0}}
  twice:
    image: web
    command: [echo, a, a]
    environment: [A=1, A=2, A=1]
    container_name: same
    networks: {default: {aliases: [same]}}
volumes: {data: {}}
configs: {a: {content: a}}
