# One failed sync of the log's directory, right after a rewrite has renamed the manifest. Redis then removes the new
# base file, which that manifest names, and does not start again.
version: 1
duration: 6s
nodes: 1
server: redis-server --appendonly yes --appendfsync always --save ""
faults:
  - {at: 1s, run: {node: n1, command: redis-cli set key value}}
  - {at: 2s, run: {node: n1, command: redis-cli bgrewriteaof}}
  - {when: {call: rename, file: "*.manifest", after: 2s, nth: 2}, disk: {node: n1, fault: io_error}, for: 1s}
  - {at: 4s, crash: n1, for: 1s}
