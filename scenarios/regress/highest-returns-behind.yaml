# yaml-language-server: $schema=../schema.json
#
# n3 has missed 3 MB when the whole group starts again. Nobody remembers what was committed, so only the ends of the
# others' logs show that. If n3 claimed the lead, all would wait while it fetches the entries.
version: 1
name: highest-returns-behind
description: After a restart of the whole group, a highest node that lags leaves the lead to another.
duration: 100s
nodes: 3
network:
  transport: tcp
  default: {latency: 30ms, loss: 1%}
workload:
  - {submit: 15/s, from: n1, start: 5s, stop: 55s, size: 4000}
  - {submit: 5/s, from: n1, start: 58s, stop: 90s}
faults:
  - {at: 4s, crash: n3, for: 57s}
  - {at: 60s, crash: [n1, n2], for: 1s}
expect:
  leader_within: 5s
