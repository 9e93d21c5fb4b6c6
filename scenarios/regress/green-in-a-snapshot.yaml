# yaml-language-server: $schema=../schema.json
#
# n3 does not get the entry that gives its lamp a green, and then a snapshot that contains it. The lamp stayed red, and its
# approach waited for another cycle. Now a node commands again what the state of the group says. Found by `fuzz`.
version: 1
name: green-in-a-snapshot
description: A green that a node learns of by a snapshot is shown, too.
seed: 3
duration: 56s

nodes: [{name: n1, id: 1}, {name: n2, id: 2, rank: 1}, {name: n3, id: 3}]
group: {takeover: eager, snapshot_every: 4}
timing: {heartbeat_interval: 215ms, answer_timeout: 252ms, election_timeout: 2155ms}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {event: a, from: n3, at: 10s}
  - {event: b, from: n3, at: 10s}
  - {event: c, from: n3, at: 10s}
  - {event: d, from: n3, at: 10s, kv: "cas k1 2 2"}
  - {event: e, from: n3, at: 10s}
  - {event: f, from: n1, at: 20s, kv: "get k1"}
  - {event: g, from: n2, at: 20s, kv: "put k1 1"}
  - {event: h, from: n3, at: 20s, kv: "put k1 2"}
  - {event: i, from: n1, at: 21s, kv: "cas k1 3 2"}
  - {event: j, from: n2, at: 21s, kv: "put k1 2"}
  - {event: k, from: n3, at: 21s, kv: "get k1"}
  - {event: l, from: n1, at: 21s, kv: "cas k1 2 2"}
  - {event: m, from: n2, at: 22s, kv: "cas k1 2 3"}
  - {event: "n", from: n3, at: 22s, kv: "cas k1 3 1"}
  - {event: o, from: n1, at: 22s, kv: "get k1"}
  - {event: p, from: n2, at: 22s, kv: "cas k1 2 3"}
  - {event: q, from: n3, at: 22s, kv: "put k1 2"}
  - {event: r, from: n1, at: 22s, kv: "cas k1 2 2"}
  - {event: s, from: n2, at: 22s, kv: "put k1 2"}
  - {event: t, from: n3, at: 22s, kv: "cas k1 3 1"}
  - {event: u, from: n1, at: 24s, kv: "cas k1 3 3"}
  - {event: v, from: n2, at: 24s, kv: "cas k1 3 2"}
  - {event: w, from: n3, at: 24s, kv: "cas k1 2 3"}
  - {event: x, from: n1, at: 24s, kv: "cas k1 1 1"}
  - {event: "y", from: n2, at: 24s, kv: "get k1"}
  - {event: z, from: n3, at: 24s, kv: "cas k1 2 1"}
  - {event: aa, from: n1, at: 24s, kv: "cas k1 1 2"}
  - {event: ab, from: n2, at: 24s, kv: "cas k1 1 2"}
  - {event: ac, from: n1, at: 24s, kv: "get k1"}
  - {event: ad, from: n2, at: 24s, kv: "get k1"}
  - {event: ae, from: n3, at: 24s, kv: "put k1 2"}
  - {lights: {intersections: 3, approaches: 2, green: 4584ms, yellow: 891ms, all_red: 1390ms, min_green: 1927ms}}

messages:
  - {from: n2, to: n3, type: ORDER, nth: 137, drop: true} # has the green
  - {from: n2, to: n3, type: ORDER, nth: 139, at: 42s}

faults:
  - {at: 265ms, isolate: n2, for: 1200ms}
  - {at: 1700ms, partition: [[n1], [n2], [n3]], for: 19s}

expect:
  settle: 6465ms
  invariants: all
