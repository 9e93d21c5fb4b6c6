# yaml-language-server: $schema=../schema.json
#
# An answer that is on its way is not lost. 300 kB are ordered over links that carry 250 kB a second, n4 is cut off
# meanwhile, and what it lacks afterwards it asks for again and again while the answer waits in the queue. Once each
# question was answered with the same 64 kB, the answers queued behind one another for seconds, and n4 did not get there.
version: 1
name: thin-links-after-cut
seed: 8380
duration: 21s

nodes: [{name: n1, id: 1}, {name: n3, id: 3}, {name: n4, id: 2}]
timing: {heartbeat_interval: 126ms, phi_acceptable_pause: 518ms, election_timeout: 2558ms, retransmit: 55ms}

network:
  default: {latency: 5ms, loss: 29168ppm, bandwidth: 2Mbit}

workload:
  - {event: a, from: n4, at: 9500ms, size: 18723}
  - {event: b, from: n4, at: 9350ms, size: 18723}
  - {event: c, from: n4, at: 10s, size: 18723}
  - {event: d, from: n4, at: 10s, size: 18723}
  - {event: e, from: n4, at: 10s, size: 18723}
  - {event: f, from: n4, at: 9500ms, size: 18723}
  - {event: g, from: n4, at: 10s, size: 18723}
  - {event: h, from: n4, at: 9500ms, size: 18723}
  - {event: i, from: n4, at: 10s, size: 18723}
  - {event: j, from: n4, at: 10s, size: 18723}
  - {event: k, from: n4, at: 9500ms, size: 18723}
  - {event: l, from: n4, at: 10s, size: 18723}
  - {event: m, from: n4, at: 9500ms, size: 18723}
  - {event: "n", from: n4, at: 10s, size: 18723}
  - {event: o, from: n4, at: 9500ms, size: 18723}
  - {event: p, from: n4, at: 10s, size: 18723}

faults:
  - {at: 11050ms, isolate: n4, for: 1500ms}

expect:
  settle: 7674ms
  invariants: all
