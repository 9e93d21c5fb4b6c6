# yaml-language-server: $schema=../schema.json
#
# n3 is slow at first, and learns that from its followers. Afterwards only the links towards it are thin, so its probes
# pass. Thin links alone could also delay those reports, and n3 would lose the lead without knowing why.
version: 1
name: eager-behind-thin-links
description: An eager node that was slow takes over only with the whole log.
duration: 60s
nodes: 3
group: {takeover: eager}
network: {latency: 5ms, loss: 0%}
workload:
  - {submit: 10/s, from: [n1, n2], start: 2s, stop: 55s, size: 5000, clients: 0}
faults:
  - {at: 5s, link: {from: n3, to: all, latency: 1500ms}, for: 10s}
  - {at: 12s, link: {from: all, to: n3, bandwidth: 232kbit}}
expect: {final_leader: n2, leader_changes: 1}
