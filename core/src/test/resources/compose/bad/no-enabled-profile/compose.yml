services: {web: {image: web, profiles: [web]}}
