# yaml-language-server: $schema=schema.json
#
# A partition: the leader n5 with n1 on one side, n2, n3 and n4 on the other.
# In the original bully algorithm n5 goes on leading n1, and n4 leads the others: two leaders, two different logs.
# Here n5 has no quorum any more and steps down. n2, n3 and n4 are three of five, so n4 leads a new epoch.
# No connection breaks when a switch fails, so only the silence reveals it. That is what the failure detector is for,
# and why this takes seconds where a crash takes milliseconds.
# The load has no clients, which would leave n1 and n5. So these two accept events all the time. They are delivered
# after the partition, when n5 follows, catches up and leads.
# Look at: n5 steps down before or after n4 leads (both are fine, their epochs differ); all 760 events are acknowledged.
version: 1
name: partition-leader-in-minority
description: The leader is on the smaller side of a partition; the larger side elects another, the smaller side waits.
duration: 65s

nodes: 5

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 40s, chain: 3, clients: 0}

faults:
  - {at: 10s, partition: [[n1, n5], [n2, n3, n4]], for: 18s}

expect:
  final_leader: n5
  leader_within: 5s
  delivered: all
  at_least: {ack: 760}
