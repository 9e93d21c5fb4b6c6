# yaml-language-server: $schema=../schema.json
#
# A gap that was an outage says nothing about how often a leader beats. n2 is cut off twice, for less than it takes to
# give up its leader; the second time the leader pauses while n2 is away. Once n2 learnt a gap of three seconds from
# that, and with few others in a young window it trusted the paused leader for ten seconds more.
version: 1
name: trusted-too-long
duration: 17s

nodes: 3
timing: {phi_threshold: 11.23, answer_timeout: 827ms, election_timeout: 3618ms}

network:
  default: {latency: 5ms, loss: 0%}

faults:
  - {at: 1s, isolate: n2, for: 1500ms}
  - {at: 3s, isolate: n2, for: 3s}
  - {at: 4s, pause: n3}

expect:
  settle: 10854ms
  invariants: all
