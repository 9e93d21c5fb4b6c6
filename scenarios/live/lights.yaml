# yaml-language-server: $schema=../schema.json
#
# leader-dies-during-green.yaml and paused-lamp-node.yaml of ../city in fourteen seconds, for real processes. The lamps
# are not part of a node: `live` simulates each with its own clock, so they go on when the process of their node is
# killed or stopped.
# Look at: the `light` records of n3 and n1 after its `crash` and its `pause`. Green lamps turn yellow and red by
# themselves. When n1 resumes it sends its old commands, and its lamps ignore them.
version: 1
name: live-lights
description: The leader is killed during a green, then a node with lamps is paused for three seconds.
duration: 14s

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
  - {submit: 20/s, from: all, start: 1s, stop: 11s}
  - lights:
      {intersections: 2, approaches: 4, green: 1s, min_green: 500ms, yellow: 300ms, all_red: 200ms, lamp_drift: 500ppm}

faults:
  - {when: {kind: light, nth: 13}, plus: 200ms, crash: leader, for: 1s}
  - {at: 8s, pause: n1, for: 3s}

expect:
  settle: 3s
  final_leader: n3
  delivered: all
  at_least: {light: 60, crash: 1, restart: 1, pause: 1}
