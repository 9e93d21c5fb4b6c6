# yaml-language-server: $schema=../schema.json
#
# With such a load no quorum counts as well, so `progress` is not judged. The limit that the file sets still is.
version: 1
name: busy-links
description: The load takes a third of each link, and every event is acknowledged in time.
duration: 20s
nodes: 3
network: {bandwidth: 10Mbit/s, loss: 0%}
workload:
  - {submit: 40/s, size: 10000, start: 3s, stop: 5s, clients: 0}
expect: {acked_within: 1s}
