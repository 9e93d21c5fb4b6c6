# yaml-language-server: $schema=../schema.json
#
# leader-dies-between-allocation-and-dispatch.yaml and ambulance-vanishes.yaml of ../city in 15 s. The clients are
# processes, too: they speak the JSON lines of the original system with the nodes, as `bellwether client` does.
# When the leader is killed, its clients move to another server and repeat all messages that were not acknowledged.
# Look at: the crash whose `ambulance_allocated` is the last `dispatch` record of n3; the crash that is `released`.
version: 1
name: live-dispatch
description: Cars report crashes, the leader is killed, an ambulance disappears; every crash is completed.
duration: 15s

nodes: 3
timing:
  heartbeat_interval: 100ms
  phi_min_stddev: 50ms
  phi_acceptable_pause: 500ms
  answer_timeout: 300ms
  election_timeout: 1s
  hold_timeout: 1s

network:
  default: {latency: 1ms..5ms, loss: 0%}

workload:
  - dispatch: {cars: 5, ambulances: 3, hospitals: 2, beds: 6, crash_every: 500ms, start: 1s, stop: 7s, leg: 200ms,
               handover: 200ms, stay: 2s, patience: 1s, give_back: 1500ms, away: [{who: ambulance1, at: 5s, for: 3s}]}

faults:
  - {when: {kind: dispatch, nth: 6}, plus: 0ms, crash: leader, for: 2s}

expect:
  settle: 3s
  final_leader: n3
  delivered: all
  completed: all
  at_least: {dispatch: 100, crash: 1, restart: 1}
