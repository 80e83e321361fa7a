services:
  web: {image: web}
  debug: {image: debug, profiles: [dev, debug]}
  gpu: {image: "${GPU_IMAGE}", profiles: [gpu], volumes_from: [web]}
