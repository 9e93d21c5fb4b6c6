# yaml-language-server: $schema=../schema.json
#
# The first election of reserved-rivals.yaml. The round trip is too long for these timers, so only that is judged.
version: 1
name: reserved-rivals-elect
description: Two reserved rivals elect one of them.
duration: 11s
nodes: 2
timing: {heartbeat_interval: 126ms, detector: fixed, fixed_timeout: 900ms, answer_timeout: 215ms, retransmit: 50ms}
faults:
  - {at: 2556ms, link: {from: n2, to: n1, latency: 1251ms}}
expect: {leader_within: 7s}
