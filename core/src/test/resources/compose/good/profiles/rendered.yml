services:
  web:
    image: web
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "53995e796ed3ce3e61f3630b96125f816bf6f2e9884d92fbc99ad9d05ca39707"
  debug:
    image: debug
    deploy:
      restart_policy:
        delay: "0s"
      update_config:
        failure_action: rollback
        order: start-first
      labels:
        org.personalcontainers.content: "886122c2edd5f9476d9737eb60fdb9ae27d8444eb75df024fda26f8c4e6078f1"
