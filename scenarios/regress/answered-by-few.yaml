# yaml-language-server: $schema=../schema.json
#
# When n4 dies, n3 claims. Its messages reach n1 four seconds late, but steadily: so it sees a quorum, and nobody knows of
# anything that is wrong with it. It claimed again and again, and waited ever longer for n1: up to half a minute. Now it leaves
# the lead to n2, whom both reach in time, and does not take it back before a rehearsal has gone well.
version: 1
name: answered-by-few
description: A claimant that some answer in time and too few do leaves the lead to others.
duration: 60s
nodes: 4
faults:
  - {at: 0s, link: {from: n1, to: n3, both: true, latency: 4s}}
  - {at: 15s, crash: n4}
expect:
  leader_within: 4s
  at_most: {leader: 20} # changes, as each node sees them
