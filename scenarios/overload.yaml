# yaml-language-server: $schema=schema.json
#
# n1 is cut off, and 200 kB are submitted there twenty times a second. It keeps what it accepts on disk until the group
# has it. Its buffer holds 16 MiB or 10,000 events; then it rejects new events as `overloaded`, instead of accepting
# events that it might have to drop.
# The load has no clients, which would leave n1.
# The original systems have queues without a limit, or drop events without notice.
# Look at: `reject` records without an event (it was never accepted, so it got no number). After the partition all
# accepted events are delivered everywhere.
version: 1
name: overload
description: A node that is cut off accepts events until its buffer is full; it loses none of them.
duration: 55s

nodes: 5

workload:
  - {submit: 20/s, from: n1, start: 2s, stop: 30s, size: 200000, clients: 0}

faults:
  - {at: 5s, isolate: n1, for: 15s}

expect:
  final_leader: n5
  leader_within: 2s
  delivered: all
  at_least: {reject: 200, ack: 140}
