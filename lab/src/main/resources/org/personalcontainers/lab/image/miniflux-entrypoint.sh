#!/bin/sh
# The upstream image sets this default in its environment.
export LISTEN_ADDR="${LISTEN_ADDR:-0.0.0.0:8080}"
exec "$@"
