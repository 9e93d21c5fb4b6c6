# yaml-language-server: $schema=../schema.json
#
# A lamp ignores a green that comes too late by its own clock. n1 says that its lamp is ready, and is paused before the
# green is granted. It resumes and commands that green when the lease is over and the crossing approach has its turn.
# Even a moment of green would be a conflict.
version: 1
name: late-green
duration: 60s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - lights: {intersections: 1, approaches: 2, green: 5s, yellow: 1s, all_red: 1s, min_green: 2s}
faults:
  - {when: {kind: send, type: SUBMIT, node: n1}, plus: 1ms, pause: n1, for: 13s}
expect:
  invariants: all
