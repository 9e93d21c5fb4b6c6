# yaml-language-server: $schema=../schema.json
#
# More than 64 KiB are always under way, but none of it is queued.
version: 1
name: busy-and-distant
description: A leader with some latency keeps the lead under a load that it carries.
duration: 70s
nodes: 7
group: {takeover: caught_up}
network: {loss: 0%, latency: 1ms}
workload:
  - {submit: 20/s, from: all, start: 2s, stop: 50s, size: 40000, clients: 0}
faults:
  - {at: 5s, link: {from: n7, to: all, latency: 105ms}}
