# yaml-language-server: $schema=../schema.json
#
# The connection from n2 to the leader keeps breaking. n2 has reported that link as bad, so its claim would pass for the
# relief of a slow leader.
version: 1
name: lossy-follower
description: A follower with lossy links does not depose a healthy leader.
duration: 240s
nodes: 3
network:
  transport: tcp
  default: {latency: 90ms, loss: 0%}
workload:
  - {submit: 1/s}
faults:
  - {at: 5s, link: {to: n2, both: true, loss: 30%}}
expect:
  leader_changes: 0
