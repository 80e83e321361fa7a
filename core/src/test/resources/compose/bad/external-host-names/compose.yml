x-external-host-names: [blog.example.org, "a`) || Host(`b"]
services:
  web: {image: "ghost:6"}
  cache: {image: "valkey/valkey:8"}
