# yaml-language-server: $schema=../schema.json
#
# The real `bellwether node`, whose leader loses a fifth of its packets. Under `live` they are those of Linux's own TCP,
# which makes this the reference for ../lossy-leader.yaml:
#
#   bellwether live scenarios/servers/lossy-leader.yaml --store out
#   grep measured out/lossy-leader/1/node-logs/n1.log
#
# It needs `ip`, from iproute2. The key is for this scenario only.
version: 1
name: lossy-leader
description: The live member under real packet loss at its leader.
duration: 100s

nodes: 3
server: sh usual_tcp.sh {bellwether} node --name {name} --id {number} --host {address} --key key --data data
  --discovery multicast --config settings
files:
  key: "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef\n"
  settings: "expect: 3"
network: {latency: 50us..150us, loss: 0%}

observe:
  leader: 'is leader, epoch (?<epoch>\d+)'
  follower: 'is (follower|electing)'

faults:
  - {at: 8s, link: {from: n3, to: all, both: true, loss: 20%}}
  - {at: 6s, run: {node: n1, command: python3 steady_load.py n1 --seconds 90 --size 100, prints: '^measured'}}
