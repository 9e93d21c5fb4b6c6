# yaml-language-server: $schema=../schema.json
#
# n2 orders the removal of n1. n1 then leads without that entry, and n2 leads again with it. So only n2 and n3 vote
# when n3 loses its state.
version: 1
name: removal-revived
description: A group halts by design if one of two voters loses its state, also after a contested removal.
seed: 940073029
duration: 39s
nodes: 3
timing:
  heartbeat_interval: 317ms
  phi_threshold: 7.872
  phi_min_stddev: 121ms
  phi_acceptable_pause: 1927ms
  answer_timeout: 521ms
  election_timeout: 5680ms
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {leave: n3, at: 11s}
faults:
  - {at: 530ms, isolate: n3, for: 5600ms}
  - {at: 3s, isolate: n2, for: 7s}
  - {at: 3s, remove: n1}
  - {at: 6730ms, isolate: n1, for: 4s}
  - {at: 10s, disk: {node: n3, fault: corrupt}}
  - {at: 10280ms, crash: n3, for: 500ms}
