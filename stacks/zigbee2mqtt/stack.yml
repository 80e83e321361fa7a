# Zigbee2MQTT with a USB adapter. It runs on the node that has the adapter.
x-catalogue: {title: Zigbee2MQTT, category: Home automation, tested: false}
x-settings:
  ZIGBEE2MQTT_DOMAIN:
    type: domain
    question: Host name of Zigbee2MQTT, such as zigbee.example.org
  ZIGBEE_DEVICE:
    question: Path of the adapter in /dev/serial/by-id, from "pcctl node show NODE"
  ZIGBEE_ADAPTER:
    default: ember
    question: Type of the adapter (ember, zstack, deconz, zigate or zboss)
  ZIGBEE_BAUDRATE: {type: number, default: 115200}
  ZIGBEE_RTSCTS: {type: flag, default: "no"}
  MQTT_SERVER: {default: "mqtt://mosquitto_broker:1883"}
  MQTT_NETWORK: {default: mosquitto_clients}
  MQTT_USER: {default: admin}
  MQTT_PASSWORD:
    type: secret
    question: Password for the MQTT broker, from "pcctl stack password mosquitto"
  FRONTEND_TOKEN: {type: password}
  HOME_ASSISTANT: {type: flag, default: "yes"}
  TZ: {default: UTC}
  ZIGBEE2MQTT_MEMORY: {default: 512M}
  ZIGBEE2MQTT_VERSION: {default: 2.14.1}
x-notes: |
  Log in with FRONTEND_TOKEN. To pair a device, permit joining in the web interface.
x-external-host-names: ["${ZIGBEE2MQTT_DOMAIN}"]
x-container-port: 8080
services:
  application:
    image: ghcr.io/koenkk/zigbee2mqtt:${ZIGBEE2MQTT_VERSION}
    command: [/sbin/tini, --, node, --require, /etc/stack/preload.cjs, index.js]
    devices: ["${ZIGBEE_DEVICE}:/dev/ttyACM0"]
    environment:
      # The setup page has no login.
      Z2M_ONBOARD_NO_SERVER: "1"
      ZIGBEE2MQTT_CONFIG_SERIAL_PORT: /dev/ttyACM0
      # Detecting these three needs the node's udev database.
      ZIGBEE2MQTT_CONFIG_SERIAL_ADAPTER: ${ZIGBEE_ADAPTER}
      ZIGBEE2MQTT_CONFIG_SERIAL_BAUDRATE: ${ZIGBEE_BAUDRATE}
      ZIGBEE2MQTT_CONFIG_SERIAL_RTSCTS: ${ZIGBEE_RTSCTS}
      ZIGBEE2MQTT_CONFIG_MQTT_SERVER: ${MQTT_SERVER}
      ZIGBEE2MQTT_CONFIG_MQTT_USER: ${MQTT_USER}
      ZIGBEE2MQTT_CONFIG_FRONTEND_ENABLED: "true"
      ZIGBEE2MQTT_CONFIG_FRONTEND_PORT: "8080"
      ZIGBEE2MQTT_CONFIG_HOMEASSISTANT_ENABLED: ${HOME_ASSISTANT}
      ZIGBEE2MQTT_CONFIG_ADVANCED_LOG_OUTPUT: '["console"]'
      TZ: ${TZ}
    configs:
      - {source: preload, target: /etc/stack/preload.cjs}
    secrets: [mqtt_password, frontend_token]
    networks: [mqtt, proxy_isolated]
    volumes:
      - data:/app/data
    # It backs up the adapter when it stops.
    stop_grace_period: 1m
    healthcheck:
      # The web interface starts only after the adapter and the broker have answered.
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:8080/"]
      interval: 10s
      retries: 12
      start_period: 5m
    deploy:
      # It exits until the broker is up.
      restart_policy: {delay: 5s}
      resources:
        limits: {memory: "${ZIGBEE2MQTT_MEMORY}"}
      labels:
        - traefik.http.routers.${PCCTL_STACK:-application}.entrypoints=${PCCTL_ADMIN_ENTRYPOINT:-websecure}
networks:
  proxy_isolated: {external: true}
  mqtt:
    name: ${MQTT_NETWORK:-${PCCTL_STACK:-zigbee2mqtt}_mqtt}
    external: ${MQTT_NETWORK:+true}
volumes:
  data: {x-size: 1G}
configs:
  preload: {file: ./preload.cjs}
secrets:
  mqtt_password: {environment: MQTT_PASSWORD}
  frontend_token: {environment: FRONTEND_TOKEN}
