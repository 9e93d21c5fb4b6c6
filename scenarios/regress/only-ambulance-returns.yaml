# yaml-language-server: $schema=../schema.json
#
# The only ambulance is switched off on its way, with the only bed reserved for its patient.
version: 1
name: only-ambulance-returns
description: A cancelled dispatch frees its ambulance and its bed.
duration: 80s
nodes: 3
network: {latency: 5ms, loss: 0%}
workload:
  - dispatch: {cars: 1, ambulances: 1, hospitals: 1, beds: 1, start: 3s, stop: 5s, crash_every: 2s, leg: 5s,
               give_back: 4s, stay: 1s, away: [{who: ambulance1, at: 12s, for: 15s}]}
expect:
  completed: all
