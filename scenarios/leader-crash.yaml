# yaml-language-server: $schema=schema.json
#
# Five nodes order the events of all of them. n5 has the highest id, so it leads. It crashes 3 ms after it has given its
# 200th sequence number: some followers have received that entry, others have not.
# In the original bully algorithm n4, the next-highest id, takes over and goes on with its own log. An entry of n5 that
# only n1 has received would be lost: its number would be given again, to another event.
# Here n4 first needs the promises of a quorum (3 of 5), and takes over the best log among these nodes. Every committed
# entry is in one of these logs.
# Look at: who led when; how long there was no leader (a broken connection is noticed within milliseconds, so it is
# short); every event submitted before the crash is delivered after it, once, with the same number everywhere.
version: 1
name: leader-crash
description: The leader dies in mid-broadcast; the next-highest id takes over and nothing committed is lost.
duration: 60s

nodes: 5

workload:
  - {submit: 20/s, from: all, start: 2s, stop: 45s, chain: 3}

faults:
  - {when: {kind: order, nth: 200}, plus: 3ms, crash: leader}
  - {at: 30s, restart: crashed}

expect:
  final_leader: n5
  leader_within: 4s
  delivered: all
  at_least: {ack: 780, crash: 1}
