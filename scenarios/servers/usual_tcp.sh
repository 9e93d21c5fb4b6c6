#!/bin/sh
# Gives a node under `live` the TCP of a usual Linux machine on Ethernet, and then runs the arguments.
# The congestion control is CUBIC, whatever this machine prefers. Segments travel one by one, and so are lost one by one.
if ! ip link set eth0 gso_max_segs 1 || ! ip route replace 10.0.0.0/24 dev eth0 congctl cubic; then
  echo "TCP keeps its settings"
fi
exec "$@"
