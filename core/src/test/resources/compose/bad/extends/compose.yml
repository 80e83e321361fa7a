services:
  a: {extends: b}
  b: {extends: a}
  c: {extends: {file: common.yml, service: c}}
  d: {extends: {service: nowhere}}
