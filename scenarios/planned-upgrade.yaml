# yaml-language-server: $schema=schema.json
#
# An operator upgrades a group under load. Each node in turn gets SIGTERM: it takes no new events, hands over what it
# leads, answers its clients, and ends. Its clients move on to the next node.
# Try `by: power_off`: nobody is told, so the group needs two seconds to miss its leader, and a client five to leave.
# Look at: the clients' waits. All 1000 requests are acknowledged, and none waits for half a second.
version: 1
name: planned-upgrade
description: Each node in turn is stopped by SIGTERM and restarted; every request is ordered once, and none waits long.
duration: 70s

nodes: 5
group: {takeover: never}

workload:
  - {submit: 20/s, clients: 5, start: 2s, stop: 52s}

faults:
  - {at: 10s, rolling_restart: all, by: terminate, for: 3s, wait: 4s}

expect:
  leader_changes: 1
  leader_within: 1500ms
  acked_within: 500ms
  delivered: all
  at_least: {ack: 1000, restart: 5}
  at_most: {reject: 0}
