# yaml-language-server: $schema=schema.json
#
# The leader's links lose a fifth of their packets, and the nodes talk by TCP as live members do. TCP repeats what is
# lost, so events wait for seconds, until the datagrams of the followers have shown the loss and n3 is replaced.
# `--set network.transport=messages` hides those waits.
# servers/lossy-leader.yaml shows the same with real packets.
version: 1
name: lossy-leader
description: Over TCP, a leader with lossy links slows the group down until it is replaced.
duration: 100s

nodes: 3
network: {transport: tcp, latency: 50us..150us, loss: 0%}
disk: {latency: 500us..1500us}

workload:
  - {submit: 10/s, from: n1, size: 100, start: 6030ms, stop: 98s}

faults:
  - {at: 8s, link: {from: n3, to: all, both: true, loss: 20%}}

expect:
  final_leader: n2
