# `fuzz` draws one of these variants for each run. Tiny limits reach code that the usual ones hardly ever do.
include: raft.yaml
matrix:
  program: [./raft.so batch=1, ./raft.so batch=3, ./raft.so]
  nodes: [3, 5]
