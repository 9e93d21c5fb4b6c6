# yaml-language-server: $schema=../schema.json
#
# n2 was reserved and takes over when it is fit. Its first heartbeat as a leader is lost. n1 still has the one before, which
# says that n2 is reserved; that is no reason to relieve it.
version: 1
name: stale-reserve
seed: 580003624
duration: 26s

nodes: [{name: n1, id: 2}, {name: n2, id: 3}, {name: n3, id: 1}]
timing: {heartbeat_interval: 163ms, answer_timeout: 314ms, election_timeout: 2729ms}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {event: a, from: n3, at: 5100ms}

messages:
  - {from: n2, to: n1, type: HEARTBEAT, nth: 39, drop: true}
  - {from: n2, to: n1, type: HEARTBEAT, nth: 119, drop: true}

faults:
  - {at: 2s, isolate: n2, for: 2s}
  - {at: 5100ms, disk: {node: n2, fault: slow, latency: 256ms}, for: 1s}
  - {at: 5500ms, crash: n2, for: 260ms}
  - {at: 11500ms, isolate: n2, for: 5600ms}

expect:
  settle: 8187ms
  invariants: all
