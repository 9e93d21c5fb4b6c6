# One of the runs of budget.toml.
version: 1
description: Three hundred nodes elect their first leader.
nodes: 300
duration: 3s
