# yaml-language-server: $schema=../schema.json
#
# A member that leaves abstains, as one that recovers does, but it still votes. If the leader counted neither of these
# two, each would have to wait for the other.
version: 1
name: leavers-count
description: Two of three members leave at the same time, and the third goes on alone.
duration: 60s
nodes: 3
workload: [{submit: 5/s, from: n1, clients: 0}, {leave: n3, at: 20s}, {leave: n2, at: 20s}]
expect: {delivered: all, final_leader: n1}
