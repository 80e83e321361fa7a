#!/bin/sh
# Runs HAProxy as a master process in the foreground, or any other command unchanged.
case "$1" in
  haproxy) shift; exec haproxy -W -db "$@" ;;
  -*) exec haproxy -W -db "$@" ;;
  *) exec "$@" ;;
esac
