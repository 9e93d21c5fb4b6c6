# yaml-language-server: $schema=../schema.json
#
# n5 returns just after the leader has failed. One message of entries fills its link for so long that it suspects their
# source, and gives up its claim before that times out.
version: 1
name: fetch-hides-source
description: A claimant that keeps losing its source leaves the lead to others.
duration: 60s
nodes: 5
group: {takeover: eager}
timing: {answer_timeout: 3s}
workload:
  - {submit: 20/s, size: 1500, from: [n1, n2, n3], clients: 0}
faults:
  - {at: 0s, link: {from: all, to: n5, bandwidth: 100kbit}}
  - {at: 0s, crash: n5, for: 15s}
  - {at: 14s, power_off: n4}
expect:
  tolerated: [liveness, bully]   # an eager node claims without the log, so n5 may try again later
  leader_within: 20s
