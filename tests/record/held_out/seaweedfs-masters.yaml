version: 1
description: Three masters of SeaweedFS elect one leader in each term.
duration: 75s

nodes: 3
server: >-
  weed -v=4 -logtostderr master -ip={name} -mdir=. -peers={all:{name}:9333} -resumeState -electionTimeout=2s -telemetry=false
disk: {model: ext4, latency: 1ms..3ms}
observe:
  ready: grpc server at
  leader: 'Term:(?<epoch>\d+)\] server.loop.run +leader'
  follower: 'server.loop.run +follower'

faults:
  - {at: 30s, crash: leader, for: 3s}
  - {at: 40s, isolate: leader, for: 5s}
  - {at: 52s, pause: leader, for: 3s}
  - {at: 62s, power_off: leader, for: 2s}
