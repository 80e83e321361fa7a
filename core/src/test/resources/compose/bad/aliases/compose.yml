services:
  web:
    image: *absent
    command: &a [*a]
    <<: text
    labels: !reset {a: b}
    user: !reset null
