# yaml-language-server: $schema=../schema.json
#
# Old news is no news. Two heartbeats from the time when n3 was paused come to it once more, 27 seconds late: they say
# that n1 and n2 do not hear it. Once it took that for the present, saw no quorum and stopped leading, though nothing was
# wrong.
version: 1
name: stale-heartbeat
duration: 45s
nodes: 3
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 5/s, from: all, start: 2s, stop: 30s, clients: 0}
messages:
  - {from: n1, to: n3, type: HEARTBEAT, nth: 18, copy: 38s}
  - {from: n2, to: n3, type: HEARTBEAT, nth: 18, copy: 38s}
faults:
  - {at: 5s, pause: n3, for: 6s}

expect:
  invariants: all
