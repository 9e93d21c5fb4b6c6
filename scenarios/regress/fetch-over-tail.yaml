# yaml-language-server: $schema=../schema.json
#
# Fetched entries must connect to the claimant's log by epoch, not only by number. n3 gives place 2 to an event, and n2
# gives it to the first entry of its own epoch; nobody else gets either. n3 leads again, commits the event with n1, and
# dies. n2 then fetches n1's log and is first sent what follows place 2. If it appended that, it would keep its own
# entry in place of the event.
version: 1
name: fetch-over-tail
duration: 40s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n3, at: 5s}
faults:
  - {at: 5s, isolate: n3, for: 100ms}
  - {at: 5050ms, crash: n3, until: 9s}
  - {when: &leads {kind: order, node: n2}, isolate: n2, for: 100ms}
  - {when: *leads, plus: 50ms, crash: n2}
  - {at: 15s, crash: n3, until: 23s}
  - {at: 16s, restart: n2}
expect: {final_leader: n3, delivered: all}
