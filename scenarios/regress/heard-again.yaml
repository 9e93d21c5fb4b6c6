# yaml-language-server: $schema=../schema.json
#
# For four seconds n1 does not hear n2, which still hears and follows it, and there is no other way. So n2 repeats its event more
# and more rarely. Once n1 hears it again, the next repeat must come soon: here an event of n3 waits for that event, too.
version: 1
name: heard-again
duration: 12s

nodes: [{name: n1, id: 3}, {name: n2, id: 1}, {name: n3, id: 2}]
timing: {heartbeat_interval: 135ms, answer_timeout: 172ms, election_timeout: 2694ms, retransmit: 63ms}

network:
  default: {latency: 5ms, loss: 0%}

workload:
  - {event: a, from: n2, at: 2s}
  - {event: b, from: n3, at: 4500ms, after: [a]}

faults:
  - {at: 300ms, link: {from: n2, to: n3, both: true, loss: 100%}}
  - {at: 400ms, cut: {from: n2, to: n1}, for: 3900ms}

expect:
  settle: 8082ms
  invariants: all
  acked_within: 1s
