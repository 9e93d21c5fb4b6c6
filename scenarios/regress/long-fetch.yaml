# yaml-language-server: $schema=../schema.json
#
# A claimant leads only when its log ends where the best promised one does. n3 commits 200 kB with n1 while n2 is down,
# and dies. n2 returns, gets no ORDER from n1, and claims, so it must fetch several pieces of n1's log. With the first
# piece alone it would lead without what is committed.
version: 1
name: long-fetch
duration: 40s
nodes: 3
group: {takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 20/s, from: n3, start: 6s, stop: 6500ms, size: 20000, clients: 0}
  - {submit: 5/s, from: n1, start: 10s, stop: 15s, clients: 0}
messages:
  - {from: n1, to: n2, type: ORDER, nth: all, at: 17s}
faults:
  - {at: 5s, crash: n2, until: 8s}
  - {at: 7s, crash: n3, until: 17s}
expect: {final_leader: n3, delivered: all}
