# yaml-language-server: $schema=../schema.json
#
# What a voter promised before it lost its memory is void, and later promises say so. n5's claim reaches only n3, which
# promises, loses its memory, and recovers from the old leader n4: n1, n3 and n4 go on committing. Then the repeated
# claim reaches n2. It has heard of the loss, and tells n5, which has not: three promises, but one is void.
version: 1
name: void-promise
duration: 45s
nodes: 5
group: {storage: volatile, takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 50/s, from: n4, start: 3s, stop: 20s, clients: 0}
faults:
  - {at: 0s, isolate: n5, until: 8s}
  - {when: &claim {kind: send, type: CLAIM, node: n5}, partition: n1 n2 n4 | n3 n5, for: 30ms}
  - {when: *claim, plus: 20ms, crash: n3, for: 20ms}
  - {when: *claim, plus: 19ms, isolate: n5, for: 100ms}
  - {when: *claim, plus: 100ms, partition: n1 n3 n4 | n2 n5, for: 1s}
expect: {final_leader: n5, delivered: all}
