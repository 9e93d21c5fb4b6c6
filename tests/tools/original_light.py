#!/usr/bin/env python3
"""A node of the original traffic lights hangs on to a live group.

    original_light.py BELLWETHER

Starts three nodes with --original-lights and speaks the originals' datagrams to them, from the wire facts alone: it tells
of itself by multicast, asks all higher nodes for an election, follows the sender of COORDINATOR unless its own id is
higher, and shows what PHASE_UPDATE says, in the order of its numbers. It must follow the group's leader and no other
member, never be without an ANSWER for 5 s after COORDINATOR (it would lead then), and become green; also when the leader
is killed. Exit code: 0 all held, 1 not.
"""
import json
import pathlib
import socket
import struct
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.lab import PATIENCE, Lab, free_ports

GROUP, FIRST_PORT = "239.255.255.250", 6000


def udp():
    made = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    made.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, socket.inet_aton("127.0.0.1"))
    return made


class Light:
    def __init__(self, id, multicast_port):
        self.id, self.multicast_port = id, multicast_port
        self.socket = udp()
        self.socket.bind(("127.0.0.1", FIRST_PORT + id))
        self.peers, self.leader, self.leaders, self.received = {}, None, set(), 0
        self.without_answer = None  # since when
        self.shown, self.told = [], 0
        self.ear = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.ear.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.ear.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
        self.ear.bind(("0.0.0.0", multicast_port))
        member = struct.pack("4s4s", socket.inet_aton(GROUP), socket.inet_aton("127.0.0.1"))
        self.ear.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, member)
        self.socket.settimeout(0.05)
        self.ear.setblocking(False)

    def say(self, to, type, **payload):
        message = {"type": type, "sender_id": self.id, "sender_name": "light", "payload": payload}
        self.socket.sendto(json.dumps(message).encode(), to)

    def work(self):
        if time.monotonic() > self.told + 0.5:
            self.told = time.monotonic()
            message = {"type": "DISCOVERY", "sender_id": self.id, "sender_name": "light", "timestamp": time.time(),
                       "payload": {"port": FIRST_PORT + self.id}}
            self.socket.sendto(json.dumps(message).encode(), (GROUP, self.multicast_port))
        try:
            while True:
                said = json.loads(self.ear.recv(65535))
                if said["type"] == "DISCOVERY" and said["sender_id"] > self.id and said["sender_id"] not in self.peers:
                    self.peers[said["sender_id"]] = ("127.0.0.1", said["payload"]["port"])
                    self.say(self.peers[said["sender_id"]], "ELECTION")
        except BlockingIOError:
            pass
        try:
            bytes, at = self.socket.recvfrom(4096)
            self.hear(json.loads(bytes), at)
        except socket.timeout:
            pass
        waits = self.without_answer is not None and time.monotonic() - self.without_answer
        if waits and waits > 4:
            sys.exit("without an ANSWER after COORDINATOR: an original would lead now")

    def hear(self, said, at):
        kind, payload = said["type"], said["payload"]
        if kind == "ANSWER":
            self.without_answer = None
        elif kind == "COORDINATOR" and said["sender_id"] > self.id:
            self.leader, self.without_answer = said["sender_id"], time.monotonic()
            self.leaders.add(self.leader)
            self.say(at, "COORDINATOR_ACK", leader_id=self.leader)
        elif kind == "STATE_SYNC":
            self.received = max(self.received, payload["sequence_num"])
        elif kind == "PHASE_UPDATE":
            self.say(at, "ACK", seq=payload["seq"])
            if payload["seq"] == self.received + 1:
                self.received += 1
                self.shown.append(payload["node_phases"].get(str(self.id), "RED"))


def work_until(light, holds, what):
    end = time.monotonic() + PATIENCE
    while not holds():
        if time.monotonic() > end:
            sys.exit(f"never: {what}; leader {light.leader}, shown {light.shown}")
        light.work()


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    ports = free_ports()
    low, *members = sorted(next(ports) - FIRST_PORT for _ in range(4))
    multicast_port = next(ports)
    with Lab(sys.argv[1], ports=ports) as lab:
        lab.configure("timing: {heartbeat_interval: 100ms, phi_acceptable_pause: 400ms, answer_timeout: 300ms}\n"
                      "interval: 200ms\n"
                      "lights: {intersections: 1, green: 300ms, yellow: 200ms, all_red: 100ms}\n")
        for id in members:
            lab.start(id, seeds=[], flags=f"--udp-port {FIRST_PORT + id} --expect 3 --original-lights "
                                          f"--discovery multicast --multicast-port {multicast_port}")
        light = Light(low, multicast_port)
        for leader in reversed(members[1:]):
            work_until(light, lambda: light.leader == leader, "the group's leader is followed")
            light.leaders, before = set(), light.shown.count("GREEN")
            for id, address in light.peers.items():
                light.say(address, "ELECTION")  # whoever answers, the leader stays
            work_until(light, lambda: light.shown.count("GREEN") >= before + 3, "it becomes green")
            if never_led := [id for id in light.leaders if "is leader, epoch" not in lab.log(id)]:
                sys.exit(f"follows {never_led}, which never led")
            work_until(light, lambda: light.leader == leader, "the group's leader is followed in the end")
            if not {"YELLOW", "RED"} <= set(light.shown):
                sys.exit(f"never yellow or red: {light.shown}")
            lab.stop(leader)


if __name__ == "__main__":
    main()
