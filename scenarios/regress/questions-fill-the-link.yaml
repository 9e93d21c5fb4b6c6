# yaml-language-server: $schema=../schema.json
#
# It learns of them early from the heartbeats of its neighbour.
version: 1
name: questions-fill-the-link
description: A follower does not congest a thin link by asking for entries that are queued.
seed: 833017116
duration: 60s
nodes: [{name: n1, id: 1}, {name: n2, id: 2}, {name: n3, id: 3}]
group: {takeover: eager, snapshot_every: 4}
timing: {detector: fixed}
network:
  default: {latency: {lognormal: [13ms, 19ms]}, loss: 0%, duplicate: 54342ppm, reorder: 17163ppm}
workload:
  - {submit: 1/767ms, from: [n2, n1], start: 3745ms, stop: 60s, size: 52, clients: 0}
faults:
  - {at: 19ms, link: {from: all, to: n3, both: true, bandwidth: 8kbit}}
