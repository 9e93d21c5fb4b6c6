# yaml-language-server: $schema=../schema.json
#
# The leader's link is thin, and full when its process is paused. What it has sent arrives for four more seconds, so
# the others take it for alive. They suspect it 2.5 s after the last of that, when this run is over: no node is to
# blame.
version: 1
name: late-words-of-the-dead
description: A leader is not suspected while messages arrive that it sent before it stopped.
duration: 9s
nodes: 3
timing: {answer_timeout: 380ms, election_timeout: 6041ms}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 1/186ms, start: 1s, stop: 2500ms, size: 20000, clients: 0}
faults:
  - {at: 0s, link: {from: highest, to: all, both: true, bandwidth: 230kbit}}
  - {at: 3s, pause: n3}
expect:
  invariants: all
