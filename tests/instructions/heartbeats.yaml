# One of the runs of budget.toml.
version: 1
description: Fifty idle nodes, which send little but heartbeats.
nodes: 50
duration: 100s
timing: {heartbeat_interval: 1s}
