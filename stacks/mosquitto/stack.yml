# The MQTT broker Mosquitto on a published port. Every client needs a password.
x-catalogue: {title: Mosquitto, category: Home automation, tested: true}
x-settings:
  ADMIN_PASSWORD: {type: password}
  MQTT_PORT: {type: number, default: 1883}
  SAVE_SECONDS: {type: number, default: 10}
  VOLUME_SIZE: {default: 1G}
  MOSQUITTO_VERSION: {default: 2.1.2-alpine}
x-notes: |
  Connect to mqtt://NODE:${MQTT_PORT} as admin, with the password ADMIN_PASSWORD.
  Services on the network ${PCCTL_STACK:-mosquitto}_clients connect to ${PCCTL_STACK:-mosquitto}_broker:1883.
services:
  broker:
    image: eclipse-mosquitto:${MOSQUITTO_VERSION}
    user: mosquitto
    command: [sh, /start.sh]
    configs:
      - {source: config, target: /mosquitto/config/mosquitto.conf}
      - {source: start, target: /start.sh}
    secrets: [admin_password]
    networks: [clients]
    ports: ["${MQTT_PORT}:1883"]
    volumes:
      - data:/mosquitto/data
    healthcheck:
      test: [CMD, env, XDG_CONFIG_HOME=/tmp, mosquitto_sub, -h, 127.0.0.1, -t, health, -E]
      interval: 10s
      start_period: 5m
    deploy:
      resources:
        limits: {memory: 128M}
networks:
  clients: {}
volumes:
  data: {x-size: "${VOLUME_SIZE}"}
configs:
  start: {file: ./start.sh}
  config:
    content: |
      listener 1883
      allow_anonymous false
      password_file /tmp/passwords
      persistence true
      persistence_location /mosquitto/data/
      autosave_interval ${SAVE_SECONDS}
      # The other types would log every health check and every save.
      log_type error
      log_type warning
secrets:
  admin_password: {environment: ADMIN_PASSWORD}
