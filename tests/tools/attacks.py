#!/usr/bin/env python3
"""Attacks on real nodes, none of which may do harm.

    tests/isolated tests/tools/attacks.py BELLWETHER [ATTACK...]

A group without --key is attacked, then one with it. After each attack the same leader must lead the same epoch and the
same members, and each node must acknowledge an event. A group with --insecure is the control: it shows that the
forgeries are well-formed, and that those which cannot be true are refused even there.
"""
import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import socket
import struct
import subprocess
import sys
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.lab import ALL, Lab, ask, connect, is_sanitized, line, require, until
from strangers import BEACONS, BY_BEACONS, MAX, REGISTRY, costly_lines, message, send_datagram

PROGRAM = os.path.abspath(sys.argv[1])
FIRST, SECOND, LEADER = ALL
STRANGER = 9


def overhear(address, kind):
    """The next datagram of this type: as it is, and its content."""
    with socket.socket(type=socket.SOCK_RAW, proto=socket.IPPROTO_UDP) as listener:
        listener.settimeout(10)
        while True:
            packet = listener.recv(1 << 16)  # with the headers of IP and UDP
            if int.from_bytes(packet[22:24], "big") != address[1]:
                continue
            data = packet[28:]
            content = json.loads(data).get("content", json.loads(data))
            if content.get("type") == kind:
                return data, content


def ghost(number):
    return {"id": str(number), "name": f"n{number}", "rank": 0, "host": "127.0.0.1", "tcp_port": 7060, "udp_port": 7060, "boot": 1}


def false_foundings():
    for founded, ids in (True, (7, 8, 9)), (False, (1, 2, 7)):
        yield {"type": "SIGHTING", "version": 1, "group": "bellwether", "node": ghost(7), "expect": 3, "founded": founded,
               "charter": {"founders": [ghost(i) for i in ids], "places": 16}, "roster": None, "age_ms": 0}


class Group(Lab):
    """Has few descriptors, and prints to a pipe that nobody reads."""

    def __init__(self, access):
        super().__init__(PROGRAM)
        self.access = access  # the flag for its key
        self.flags += [*BY_BEACONS, "--wire", "json", "--print"]

    def bring_up(self, *nodes, access=None, stderr=None):
        for node in nodes:
            self.prefixes[node] = ["prlimit", "--nofile=128"]
            self.start(node, flags=access or self.access, seeds=[], stdout=subprocess.PIPE, stderr=stderr)
            until(lambda: self.running_status(node), what=f"n{node} answers")

    def found_among(self, beacons):
        self.configure("timing: {phi_acceptable_pause: 3s}")  # a stall of the machine must not end the epoch
        self.bring_up(FIRST, SECOND)
        for beacon in beacons:
            send_datagram(BEACONS, line(beacon))
        self.bring_up(LEADER)
        self.settle()
        self.datagram, self.heartbeat = overhear(("127.0.0.1", self.port(FIRST)), "HEARTBEAT")
        self.epoch, self.before = self.running_status(LEADER)["epoch"], self.state()

    def settle(self):
        until(lambda: self.leader() == "n3", what="all follow n3")

    def state(self):
        require(all(self.answer_type(node) == "ACK" for node in ALL), "an event is not acknowledged")
        return [(s["leader"], s["epoch"], s["voters"], [peer["tcp_port"] for peer in s["peers"]])
                for s in map(self.running_status, ALL)]

    def require_unharmed(self):
        require(self.state() == self.before, f"{self.before} has become {self.state()}")

    def has_only_another_term(self):
        now = self.state()
        return now != self.before and [members for _, _, *members in now] == [members for _, _, *members in self.before]

    def numbered(self, forged):
        """As by the process that it claims to be of."""
        boots = {peer["name"]: peer["boot"] for peer in self.running_status(FIRST)["peers"]}
        return {**forged, "number": boots.get(forged["sender_id"], 0) << 40 & MAX}

    def order(self, seq):
        event = {"id": "n1:77", "type": "message", "payload": "forged", "depends_on": [], "rejects": None, "client": "",
                 "client_number": 0}
        return message("ORDER", "n3", epoch=self.epoch, leader="n3", previous=[self.epoch, seq - 1], commit=seq,
                       entries=[{"seq": seq, "epoch": self.epoch, "event": event}])

    def impossible_messages(self):
        for change in {"promised": MAX}, {"epoch": MAX}, {"gone": MAX}, {"beat": MAX}, {"leader": "n2"}:
            yield {**self.heartbeat, **message("HEARTBEAT", "n2", epoch=self.epoch, timestamp=time.monotonic_ns() + 10**9), **change}
        for epoch in MAX, MAX - 1, 2**40:
            yield message("CLAIM", "n2", epoch=epoch)
            yield message("COORDINATOR", "n2", epoch=epoch, beat=1)
        yield message("RECOVER", "n2", nonce=1, incarnation=MAX, relay=False, path=[], timestamp=time.monotonic_ns() + 10**9)
        yield self.order(self.running_status(FIRST)["commit"])

    def possible_messages(self):
        yield self.order(self.running_status(FIRST)["commit"] + 1)
        yield message("CLAIM", "n3", epoch=self.epoch + 1)
        yield message("COORDINATOR", "n2", epoch=self.epoch + 7, beat=1)
        yield message("LEAVE", "n2", epoch=self.epoch, removed=None, answer=False, path=[])
        yield message("JOIN", "place-3", epoch=self.epoch, path=[])

    def moved_members(self):
        beacon = overhear(BEACONS, "SIGHTING")[1]
        for peer in beacon["roster"]["residents"]:
            peer.update(tcp_port=7060, udp_port=7060, boot=2**45)
        return {**beacon, "node": ghost(99)}

    def lies(self):
        metrics = self.get(FIRST, "/metrics", bytes.decode)[1]
        return sum(map(int, re.findall(r"^bellwether_peer_lies_total.* (\d+)$", metrics, re.M)))


def forged_messages(group):
    seal = json.loads(group.datagram)["seal"]
    for forged in map(group.numbered, [*group.impossible_messages(), *group.possible_messages()]):
        for node in ALL:
            require(not ask(group.port(node), forged, {"type": "STATUS"}), f"{forged} is taken")
            for data in line(forged), b'{"type":"SEALED","seal":"%s","content":%s}' % (seal.encode(), line(forged)):
                send_datagram(("127.0.0.1", group.port(node)), data)
    require(group.lies() == 0, "a forgery has reached the protocol")


def invented_members(group):
    for request in {"type": "ADMIT", "node": ghost(100)}, {"type": "REMOVE", "node": "n1"}, group.moved_members():
        require(ask(group.port(LEADER), request)["type"] == "ERROR", f"{request} is taken")
    send_datagram(BEACONS, line(group.moved_members()))


def events_of_the_group(group):
    for kind in "member_admitted", "lights.green", "dispatch.gone":
        require(group.answer_type(LEADER, type=kind) == "ERROR", f"a client submits {kind}")


def costly_json(group):
    for text in costly_lines():
        require(not ask(group.port(LEADER), text), f"{text[:80]} is answered")
        require(group.running_status(LEADER), f"no answer after {text[:80]}")


@contextlib.contextmanager
def connections(port, count, data=b""):
    with contextlib.ExitStack() as stack:
        made = [stack.enter_context(connect(port)) for _ in range(count)]
        for connection in made:
            with contextlib.suppress(OSError):
                connection.sendall(data)
        yield made


def idle_connections(group):
    with connections(group.port(LEADER), 200), connections(group.http(LEADER), 200), connections(REGISTRY, 500):
        require(group.is_healthy(LEADER), "/health fails")
        time.sleep(0.3)
        require(group.descriptors(LEADER) < 110, "no descriptors are left for disk and members")


def begun_handshakes(group):
    """They never end, and a member has to get in between them."""
    hello = b"\x16\3\1\2\0\1\0\1\xfc\3\3"
    with connections(group.port(LEADER), 200, hello), connections(group.port(SECOND), 200, hello):
        group.stop(FIRST)
        group.bring_up(FIRST)
        group.settle()
        group.require_unharmed()


def endless_handshakes(group):
    """Each announces a greeting of 16 MB, and sends half of it."""
    before = group.memory_mb(LEADER)
    with connections(group.port(LEADER), 20, (b"\x16\3\3\x10\0" + b"\1\xff\xff\xff" * 1024) * 2000):
        require(group.memory_mb(LEADER) < before + 50, "the greetings are kept")


def costly_json_elsewhere(group):
    for text in costly_lines():
        ask(REGISTRY, text, timeout=1)
    deep = b"[" * 32_000 + b"]" * 32_000  # as deep as a datagram allows
    for kind in b"SIGHTING", b"HEARTBEAT", b"SEALED":
        for to in BEACONS, ("127.0.0.1", group.port(LEADER)):
            send_datagram(to, b'{"content":%s,"type":"%s","seal":"","group":"bellwether"}' % (deep, kind))


def another_key(group):
    """A real node of a group with the same name, with the highest rank."""
    group.call("keygen -o other.key").check_returncode()
    group.bring_up(STRANGER, access="--key other.key")
    time.sleep(1.5)
    follows = group.running_status(STRANGER).get("leader")
    group.stop(STRANGER)
    require(not follows, "a node with another key follows the leader")


def other_sites(group):
    """A page of another site whose name leads to this machine."""
    with connections(group.http(LEADER), 1, b"GET /status.json HTTP/1.1\r\nHost: evil.example\r\n\r\n") as [page]:
        require(b" 200 " not in page.recv(100), "another site reads the status")


def endless_lines(group):
    with connections(group.port(LEADER), 20, b"{" + b" " * 7_000_000) as made:
        def is_closed(connection):
            return connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1) != b"\1"
        until(lambda: sum(map(is_closed, made)) >= 10, 10, what="half of them are closed")
        # An orderly close ends the line. With AddressSanitizer, the leader parses it for seconds, and is rightly relieved.
        if is_sanitized(PROGRAM):
            for connection in made:
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


def flood_of_requests(group):
    with connections(group.port(LEADER), 30, line({"type": "STATUS"}) * 10_000):
        for _ in range(20):
            require(group.is_healthy(LEADER), "/health fails")


def costly_requests(group):
    """Each takes the leader about a fifth of a second, or as long as one can. They come at both ports, without a pause."""
    def submit(size):
        return ask(group.port(LEADER), {"type": "SUBMIT_EVENT", "event": {"payload": [255] * size}})["seq"]

    def fetch(port, request):
        with contextlib.suppress(OSError), connections(port, 1, request) as [made], made.makefile("rb") as answer:
            return any(b"payload" in one for one in answer)

    def repeat(port, request):
        answered = False
        while time.monotonic() < end:
            answered = fetch(port, request) or answered
        return answered

    def seconds_for(seq):
        begun = time.monotonic()
        fetch(group.port(LEADER), line({"type": "TAIL", "from": seq}))
        return time.monotonic() - begun

    large = submit(min(int(20_000 * 0.2 / min(map(seconds_for, [submit(20_000)] * 5))), 1 << 20))
    requests = [(group.port(LEADER), line({"type": "TAIL", "from": large})),
                (group.http(LEADER), b"GET /tail?from=%d HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n" % large)]
    end = time.monotonic() + 10  # only a node that has been steady for five seconds would take the lead
    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        answered = list(threads.map(repeat, *zip(*requests * 4)))
    require(any(answered[0::2]) and any(answered[1::2]), "one of the ports has not sent the event at all")


def forged_log_lines(group):
    ask(group.port(FIRST), {"client_id": "c", "client_type": "\n\x1b[2Jforged", "status": "register"},
        {"type": "STATUS"})
    until(lambda: "[2Jforged" in group.log(FIRST), what="the line is logged")
    require("\x1b" not in group.log(FIRST), "a stranger controls the terminal")


def unread_output(group):
    subprocess.run([PROGRAM, "submit", "--to", "127.0.0.1:7001"], input=b"z\n" * 2000, capture_output=True, check=True)


def submit_in_bursts(port, payload, count):
    """As large as the group orders in a tenth of a second. Under a sanitizer, a leader that gets all at once is so slow
    that it is rightly relieved."""
    burst = 1
    with connect(port) as connection, connection.makefile("rb") as answers:
        while count > 0:
            begun, count = time.monotonic(), count - burst
            connection.sendall(line({"type": "SUBMIT_EVENT", "event": {"payload": payload}}) * burst)
            require(all(json.loads(answers.readline())["type"] == "ACK" for _ in range(burst)), "an event is not acknowledged")
            burst *= 2 if time.monotonic() - begun < 0.05 else 1


def unread_streams(group):
    def page(path):
        return connections(group.http(LEADER), 3, b"GET %s HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n" % path)
    with page(b"/events"), page(b"/tail?from=1"), connections(group.port(LEADER), 3, line({"type": "TAIL", "from": 1})):
        submit_in_bursts(group.port(FIRST), "z" * 20_000, 400)
        group.require_unharmed()


def unread_log(group):
    """Its stderr is a pipe that is full from the start."""
    group.stop(FIRST)
    out, into = os.pipe2(os.O_NONBLOCK)
    with open(out, "rb"), open(into, "wb", buffering=0) as pipe:
        pipe.write(bytes(1 << 20))
        os.set_blocking(into, True)
        group.bring_up(FIRST, stderr=pipe)
        group.settle()
        group.require_unharmed()
        group.stop(FIRST)
    group.bring_up(FIRST)
    group.settle()


def other_users(group):
    require(os.stat(f"n{FIRST}").st_mode & 0o077 == 0, "other users may enter the data folder")


def car_again(group):
    report = {"number": 2**63 - 1, "latitude": 48.7, "longitude": 9.1}
    ask(group.port(FIRST), {"client_id": "car7", "client_type": "Car", "status": "report_crash", "payload": report})
    for _ in range(2):
        subprocess.run([PROGRAM, "client", "--type", "car", "--client-id", "car7", "--server", "127.0.0.1:7001",
                        "--crash-every", "100ms", "--crashes", "2"], stdin=subprocess.DEVNULL, capture_output=True, check=True)
    until(lambda: group.running_status(FIRST)["dispatch"]["open"] == 5, what="all five crashes are open")


def control(group):
    for count, forged in enumerate(map(group.numbered, group.impossible_messages()), 1):
        send_datagram(("127.0.0.1", group.port(FIRST)), line(forged))
        until(lambda: group.lies() == count, what=f"{forged} is counted as a lie")
    require("refuses a lie of n2" in group.log(FIRST), "the liar is not named")
    send_datagram(("127.0.0.1", group.port(FIRST)), line(message("CLAIM", "n1", epoch=group.epoch + 1)))
    until(lambda: "in the name of this node itself" in group.log(FIRST), what="its own name is refused")
    group.require_unharmed()
    requests = [{"type": "ADMIT", "node": ghost(100)}, *false_foundings(), group.moved_members()]
    for forged in [*group.possible_messages(), *requests]:
        answer = ask(group.port(FIRST), forged, {"type": "STATUS"})
        require(answer.get("type", "ERROR") != "ERROR", f"{forged} is not well-formed: {answer}")


ATTACKS = [forged_log_lines, forged_messages, invented_members, another_key, events_of_the_group, costly_json,
           costly_json_elsewhere, idle_connections, begun_handshakes, endless_handshakes, endless_lines, flood_of_requests,
           unread_output, unread_streams, unread_log, other_sites, other_users, car_again, costly_requests]


def attack(name, access, attacks, tries=3):
    """costly_requests brings the leader close to being relieved, and a stall of the machine does the rest. So it is
    tried again with a new group."""
    with Group(access) as group:
        group.call("keygen -o group.key").check_returncode()
        group.found_among([] if control in attacks else false_foundings())
        for one in attacks:
            if one.__name__ in (sys.argv[2:] or [one.__name__]):
                print(f"{name}: {one.__name__}", flush=True)
                one(group)
                if one is costly_requests and tries > 1 and group.has_only_another_term():
                    group.stop(*ALL)
                    attack(name, access, [one], tries - 1)
                elif one is not control:
                    group.require_unharmed()


if __name__ == "__main__":
    attack("loopback", "", ATTACKS)
    attack("key", "--key group.key", ATTACKS)
    attack("insecure", "--insecure", [control])
