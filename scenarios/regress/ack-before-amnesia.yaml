# yaml-language-server: $schema=../schema.json
#
# An ACK may outlive the memory of whoever sent it. n4 forgets everything, and a copy of its last ACK reaches n3 while
# it recovers. By that ACK it lacks nothing, but n3 must answer when it asks for the entries.
version: 1
name: ack-before-amnesia
duration: 30s

nodes: [{name: n3, id: 4}, {name: n4, id: 1}, {name: n5, id: 2}]
timing: {heartbeat_interval: 238ms, election_timeout: 5379ms}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {event: a, from: n5, at: 4s}

messages:
  - {from: n4, to: n3, type: ACK, nth: 2, copy: 6500ms}
  - {from: n4, to: n5, type: NACK, nth: all, drop: true} # only the leader can help

faults:
  - {at: 0s, disk: {node: n4, fault: corrupt}}
  - {at: 6300ms, link: {from: n5, to: n4, latency: 800ms}, for: 3s} # so the recovery ends after that ACK
  - {at: 6400ms, crash: n4, for: 1ms}

expect:
  invariants: all
