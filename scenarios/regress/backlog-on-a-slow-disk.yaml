# yaml-language-server: $schema=../schema.json
#
# n1 accepts more than its window holds, and each sync of its disk takes 200 ms. Events that have waited for the window
# leave without waiting for later writes, but only those that are on the disk. Then its power fails, again and again. If
# an event had left unsynced, n1 would give its number to another one after the restart.
version: 1
name: backlog-on-a-slow-disk
description: Events that wait for the window of their node leave it only when they are on its disk.
duration: 30s

nodes: 3

workload:
  - {submit: 65/s, from: n1, start: 2s, stop: 14s, size: 20000, clients: 0}

faults:
  - {at: 1s, disk: {node: n1, fault: slow, latency: 200ms}, for: 14s}
  - {at: 1s, disk: {node: n1, fault: lose_unsynced}, for: 14s}
  - {at: 4s, crash: n1, for: 500ms}
  - {at: 7s, crash: n1, for: 500ms}
  - {at: 10s, crash: n1, for: 500ms}
  - {at: 13s, crash: n1, for: 500ms}

expect:
  final_leader: n3
