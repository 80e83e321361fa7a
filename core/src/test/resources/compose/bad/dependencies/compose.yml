services:
  web:
    image: shop
    depends_on: [api, databse]
  api:
    image: shop
    depends_on:
      worker: {condition: service_ready}
      debugger: {condition: service_started}
      absent: {condition: service_started, required: false}
  worker:
    image: shop
    depends_on: [web]
  database:
    image: postgres
    depends_on: [database]
  debugger:
    image: shop
    profiles: [debug]
