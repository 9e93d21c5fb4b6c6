# yaml-language-server: $schema=../schema.json
#
# The probes of the followers get no answer for 8 s, twice. That is within the patience that the settings ask for.
version: 1
name: patient-with-a-pause
description: A single silence does not make a leader slow.
duration: 60s
nodes: 3
timing: {detector: fixed, fixed_timeout: 10s}
workload:
  - {submit: 5/s, from: n1, stop: 45s, clients: 0}
faults:
  - {at: 10s, pause: n3, for: 8s}
  - {at: 30s, isolate: n3, for: 8s}
expect: {leader_changes: 0}
