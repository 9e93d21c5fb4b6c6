# yaml-language-server: $schema=../schema.json
#
# The record of a message that arrives kills the node, in the middle of the step that the message begins. The simulator went
# on with the messages that the node had sent to itself, and read a node that was gone.
version: 1
name: killed-by-what-it-hears
description: A node crashes in the middle of the step that its trigger belongs to.
duration: 6s
nodes: 3
workload:
  - {submit: 20/s, start: 1500ms, stop: 5s, clients: 0}
faults:
  - {when: {kind: recv, node: n3, nth: 20}, crash: it, for: 1s}
expect:
  invariants: all
