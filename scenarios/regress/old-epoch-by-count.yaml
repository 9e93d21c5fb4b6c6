# yaml-language-server: $schema=../schema.json
#
# An entry commits when it is of the leader's own epoch and on a quorum. n3 has nine large entries of epoch 1 alone; n2
# leads epoch 2, gives one entry a place, and dies with it; n3 leads again and has sent n1 the first four of the nine
# when it is cut off. These four are on a quorum then, but n2's log is better than n1's: n2 leads next, without them.
# Had they been committed by count, that would have been undone. (Ongaro, Ousterhout: "In search of an understandable
# consensus algorithm", 2014, figure 8.)
version: 1
name: old-epoch-by-count
duration: 50s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: n3, to: n1, bandwidth: 1Mbit}
workload:
  - {submit: 20/s, from: n3, start: 5050ms, stop: 5500ms, size: 20000, clients: 0}
  - {submit: 5/s, from: n1, start: 16s, stop: 25s, clients: 0}
messages:
  - {from: n1, to: n3, type: CLAIM, nth: all, drop: true}   # n1 does not lead before n3
faults:
  - {at: 5s, isolate: n3, for: 5s}
  - {when: &leads {kind: order, node: n2}, isolate: n2, for: 100ms}
  - {when: *leads, plus: 50ms, crash: n2}
  - {when: &piece {kind: recv, type: ACK, node: n3, after: 10s}, plus: 1ms, isolate: n3, for: 10s}
  - {when: *piece, plus: 3s, restart: n2}
expect: {final_leader: n3, delivered: all}
