# yaml-language-server: $schema=../schema.json
#
# n3 follows n2 until its messages begin to come ten seconds late. An old heartbeat of n1 then makes it believe that
# there is no leader. Its own last heartbeats are lost, so the voters take its claim for that of a follower of n2.
version: 1
name: old-news-without-takeover
description: Without takeovers, voters keep their leader against a higher node that hears them late.
duration: 25s
nodes: 3
group: {takeover: never}
timing: {detector: fixed}
network: {latency: 5ms, loss: 0%}
workload:
  - {submit: 10/s, from: n1, start: 8s, stop: 20s, clients: 0}
messages:
  - {from: n1, to: n3, type: HEARTBEAT, nth: 2, copy: 15600ms}
faults:
  - {at: 999ms, isolate: n3, for: 5s}
  - {at: 12s, link: {from: all, to: n3, latency: 10s}}
  - {at: 14s, cut: {from: n3, to: all}, until: 15599ms}
expect: {acked_within: 500ms}
