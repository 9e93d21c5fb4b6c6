# yaml-language-server: $schema=../schema.json
#
# n3 returns and takes over. Its claim waits 220 ms for the disk, and the promises take 880 ms. Only together are they
# longer than `answer_timeout`.
version: 1
name: claim-behind-a-sync
description: A takeover does not time out while its claim waits for the disk.
duration: 20s
nodes: 3
network: {latency: 5ms, loss: 0%}
faults:
  - {at: 0s, crash: n3, for: 5s}
  - {at: 0s, disk: {node: n3, fault: slow, latency: 220ms}}
  - {when: {kind: send, type: CLAIM, node: n3}, link: {from: all, to: n3, latency: 880ms}, for: 1s}
expect: {final_leader: n3, leader_changes: 1}
