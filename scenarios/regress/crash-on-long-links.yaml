# yaml-language-server: $schema=../schema.json
#
# All links have a lag above a heartbeat interval. None is worse than the others, so a broken connection still means a
# crash, and n2 claims without waiting to hear that n1 has lost the leader too.
version: 1
name: crash-on-long-links
description: Links that are all equally long do not delay a failover.
duration: 40s
nodes: 3
network:
  default: {latency: 400ms, loss: 0%}
timing: {answer_timeout: 1500ms}
workload:
  - {event: a, from: n2, at: 20s}
faults:
  - {at: 20s, crash: n3}
expect:
  final_leader: n2
  acked_within: 2200ms
