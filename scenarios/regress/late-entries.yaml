# yaml-language-server: $schema=../schema.json
#
# ENTRIES count only in the claim that they name. n3 claims and asks for n2's log, but the claim times out before the
# answer arrives. n3 claims a later epoch and asks n2 again. Now the old answer comes. n3 must not write it: n2's log
# may have changed since, and old entries could replace committed ones.
version: 1
name: late-entries
duration: 40s
nodes: 3
timing: {detector: fixed, fixed_timeout: 2s}
network:
  default: {latency: 5ms, loss: 0%}
workload:
  - {event: a, from: n2, at: 3s}
messages:
  - {from: n2, to: n3, type: ENTRIES, nth: 1, at: 8500ms}
  - {from: n2, to: n3, type: ENTRIES, nth: all, at: 9s}
faults:
  - {at: 0s, crash: n3, until: 5s}
  - {at: 4s, crash: n1, until: 15s}   # so n2 stops leading, and is the only source
expect: {final_leader: n3, delivered: all}
