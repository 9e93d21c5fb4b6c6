# A member of a live group: bellwether node --config tools/node/example.yaml --tcp-port 7001 --data /tmp/n1
# All keys are optional; flags override the file. All members of a group need the same `group`, `timing`, `lights`,
# `dispatch` and `give_back`. Paths count from the working directory and may begin with ~/; a key or token is also
# looked for beside this file.

group_name: demo
expect: 3                     # start a new group of three members; left out: join an existing one
places: 16                    # the largest number of members at a time
host: 127.0.0.1               # where others find this node; an address that other machines reach needs a key
# key: group.key              # from `bellwether keygen`
# token: token                # a file with the password of clients; without one, only you and the key are served
# tcp_port: 8888              # for members and clients
# udp_port: 8888              # for heartbeats; as tcp_port if left out
# advertise: n1.example:8888  # the address that others use, behind NAT or with `host: 0.0.0.0`
# data: /var/lib/bellwether   # the directory for the node's state
# id: 3                       # a whole number or a UUID; the highest leads. Made once and kept if left out
# name: n3
# rank: 0                     # compared before the id
# standby: false              # true: it votes, but leads only if no other member can
discovery: [beacon]           # multicast, beacon, seeds
# seeds: [10.0.0.1:8888, 10.0.0.2:8888]
# multicast_group: 239.255.255.250
# multicast_port: 5007
# beacon_port: 9999
# interval: 2s                # between two announcements
# wire: binary                # or json
# record: recordings         # a directory for recordings, which `bellwether replay` reads
# print: false                # print each event when it is delivered
# http: 8001                  # a live page; HOST:PORT makes it reachable from other machines
# dispatch: on                # serve cars, ambulances and hospitals
# give_back: 45s              # when an ambulance or hospital was away for so long, others get its work
# registry_port: 9998         # where clients of the original system ask for the address of the group; 0: none

group:
  quorum: majority
  takeover: caught_up
  storage: durable            # volatile: a restarted node gets its state from the others

timing:                       # as in scenarios
  heartbeat_interval: 500ms
  phi_threshold: 8
  phi_acceptable_pause: 1s

# lights:                       # as in scenarios; lamps are `bellwether client --type light`
#   intersections: 1
#   approaches: 4
#   green: 5s
#   yellow: 2s
#   all_red: 1s
