services:
  web:
    image: nginx:${TAG}
    hostname: ${HOSTNAME_OF_WEB:?write the name, such as web.$DOMAIN}
    labels:
      url: https://${DOMAIN}/
      two: ${DOMAIN} $TAG and ${USR}
      empty: ${EMPTY:?}
      lazy: ${USER_NAME:-${NEVER_ASKED}}
    dns:
      - |
        first
        second ${IN_A_BLOCK}
      - "${NESTED:-${IN_A_DEFAULT}}"
    deploy: {replicas: "${COUNT}"}
  db:
    image: db
    environment: ["DB_PASSWORD=${PW}", "SIGNING=${JWT_SECRET}"]
    volumes: ["${DATA}/etc:/etc"]
