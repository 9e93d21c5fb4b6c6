# yaml-language-server: $schema=../schema.json
#
# As in the original traffic lights there are no quorums, so each side of a partition has a leader that commands greens;
# there are no leases, so a lamp stays green until it gets another command; and the failure detector waits for 6 s.
# A partition begins while east and west are green. n3 and n4 go on: west turns red, north and south are next. n2, which
# has the lamp of east, does not learn of it and leaves its lamp green until it finds out that it leads its own side.
# From then on each side follows a plan of its own.
# This is a demonstration: it passes only if conflicting lamps are green at the same time. The same group with quorums
# and leases is safe: see isolated-lamp-node.yaml and drifting-lamps.yaml.
# Look at: the first `violation`; it says which lamps are green, and since when.
version: 1
name: conflicting-greens
description: Without quorums and leases, as in the original lights, a partition makes conflicting lamps green at once.
duration: 90s

nodes: 4
group: {quorum: none}
timing: {detector: fixed, fixed_timeout: 6s}

workload:
  - lights: {intersections: 1, approaches: 4, green: 5s, yellow: 2s, all_red: 1s, leases: false}

faults:
  - {at: 12s, partition: [[n1, n2], [n3, n4]], for: 40s}

expect:
  settle: 15s
  violations: [no_conflicting_green]
  tolerated: [yellow_time, no_starvation, prefix_agreement, durability, liveness, no_gap, integrity, fifo, causal,
              monotone, bully, epoch_leader]
