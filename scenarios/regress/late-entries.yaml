# yaml-language-server: $schema=../schema.json
#
# ENTRIES count only in the claim that they name. n2 has entries of epoch 1 alone, and n3, in its first claim, fetches
# them; they are long on their way. Meanwhile n3 leads with n1, and others are committed in their place; then n2 leads
# with n1, and n3 claims again and fetches n2's log once more. Now the old entries come.
version: 1
name: late-entries
duration: 60s
nodes: 3
group: {takeover: eager}
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {submit: 20/s, from: n2, start: 5050ms, stop: 5300ms}
  - {submit: 5/s, from: [n1, n2], start: 12s, stop: 40s}
faults:
  - {at: 1ms, isolate: n3, for: 7999ms}
  - {at: 5s, cut: {from: n1, to: n2, both: true}, for: 12s}
  - {at: 7900ms, cut: {from: n1, to: n3, both: true}, for: 3s}
  - {at: 8600ms, cut: {from: n2, to: n3, both: true}, for: 11400ms}
  - {at: 16500ms, cut: {from: n1, to: n3, both: true}, for: 10s}
  - {at: 19s, link: {from: n2, to: n3, latency: 400ms}, for: 8s}
messages:
  - {from: n2, to: n3, type: ENTRIES, nth: 1, at: 22660ms}
expect: {final_leader: n3, delivered: all}
