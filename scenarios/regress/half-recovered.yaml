# yaml-language-server: $schema=../schema.json
#
# A node has its memory back when it has the log that its leader had. n2, which holds 400 kB with n3, forgets them, and
# n3 is cut off again after the first piece. Had n2 recovered by that, it and n1 would be a quorum that knows little of
# what is committed.
version: 1
name: half-recovered
duration: 45s
nodes: 3
group: {storage: volatile}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
  links:
    - {from: n3, to: n2, bandwidth: 4Mbit}
workload:
  - {submit: 50/s, from: n3, start: 6350ms, stop: 6750ms, size: 20000, clients: 0}
  - {submit: 5/s, from: n1, start: 16s, stop: 25s, clients: 0}
faults:
  - {at: 6300ms, cut: {from: n3, to: n1}, for: 8s}
  - {at: 7650ms, crash: n2, for: 50ms}
  - {when: {kind: send, type: ACK, node: n2, after: 7700ms}, isolate: n3, for: 6s}
expect: {final_leader: n3, delivered: all}
