# yaml-language-server: $schema=../schema.json
#
# A promise counts only in the epoch that it names. n1 promises epoch 1 to n3, with an empty log. While n3 is down, n1
# and n2 commit an event. n3 returns and claims, and a copy of the old promise arrives before the new one. If it
# counted, n3 would lead without the event.
version: 1
name: late-promise
duration: 40s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n1, at: 7s}
messages:
  - {from: n1, to: n3, type: PROMISE, nth: 1, copy: 11700ms}
  - {from: n1, to: n3, type: PROMISE, nth: all, at: 11900ms}
faults:
  - {at: 4s, crash: n3, until: 10s}
  - {at: 9s, crash: n2, until: 20s}
expect: {final_leader: n3, delivered: all}
