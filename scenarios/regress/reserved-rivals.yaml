# yaml-language-server: $schema=../schema.json
#
# Each claim of n2 arrives when n1 has made its own. Both are reserved by then, and neither yielded.
version: 1
name: reserved-rivals
description: Among reserved rivals the lower one yields.
duration: 40s
nodes: 2
timing: {heartbeat_interval: 126ms, detector: fixed, fixed_timeout: 900ms, answer_timeout: 215ms, retransmit: 50ms}
workload:
  - {submit: 4/s, stop: 25s, clients: 0}
faults:
  - {at: 2556ms, link: {from: n2, to: n1, latency: 1251ms}, for: 20s}
