"""The Bully election of the textbooks, and a sequencer, over UDP. It has no quorum, so a partition splits it.

usage: bully.py NAME ALL,NAMES      the last name has the highest rank
"""

import json
import socket
import sys
import time
from typing import Any

TICK, ANSWER_TIME, SILENCE = 0.2, 0.7, 1.5


class Node:
    def __init__(self, name: str, names: list[str]) -> None:
        self.name, self.names = name, names
        self.higher = names[names.index(name) + 1:]
        self.link = socket.socket(type=socket.SOCK_DGRAM)
        self.link.bind(("", 7000))
        self.leader, self.electing, self.deadline = "", False, 0.0
        self.events: list[str] = []

    def send(self, receivers: list[str], *message: object) -> None:
        for receiver in receivers:
            self.link.sendto(json.dumps([self.name, *message]).encode(), (receiver, 7000))

    def follow(self, leader: str) -> None:
        if leader != self.leader:
            print("I lead" if leader == self.name else f"I follow {leader}")
        self.leader, self.electing, self.deadline = leader, False, time.monotonic() + SILENCE

    def deliver(self, event: str) -> None:
        self.events.append(event)
        print(f"Event #{len(self.events)}: {event}")

    def tick(self, now: float) -> None:
        if now >= self.deadline and self.electing:
            self.follow(self.name)
        elif now >= self.deadline:
            self.electing, self.deadline = True, now + ANSWER_TIME
        if self.electing:
            self.send(self.higher, "ELECTION")
        elif self.leader:
            self.send([self.leader], "SUBMIT", f"{self.name} at {now:.1f}", len(self.events))
        if self.leader == self.name:
            self.send(self.names, "COORDINATOR")

    def receive(self, sender: str, kind: str, *fields: Any) -> None:
        if kind == "ELECTION":
            self.send([sender], "ANSWER")
        elif kind == "ANSWER":
            self.electing, self.deadline = False, time.monotonic() + SILENCE
        elif kind == "COORDINATOR" and (sender in self.higher or sender == self.leader):
            self.follow(sender)
        elif kind == "SUBMIT" and self.leader == self.name:
            event, known = fields
            if event not in self.events:
                self.deliver(event)
            self.send([sender], "ORDER", known, self.events[known:known + 100])
        elif kind == "ORDER" and sender == self.leader and fields[0] == len(self.events):
            for event in fields[1]:
                self.deliver(event)

    def run(self) -> None:
        while True:
            self.tick(began := time.monotonic())
            while (left := began + TICK - time.monotonic()) > 0:
                self.link.settimeout(left)
                try:
                    self.receive(*json.loads(self.link.recv(65536)))
                except TimeoutError:
                    break


Node(sys.argv[1], sys.argv[2].split(",")).run()
