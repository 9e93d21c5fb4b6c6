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
import tempfile
import time

from real_nodes import Wrong
from strangers import BEACONS, MAX, REGISTRY, Member, ask, connect, costly_lines, line, message, require, send_datagram, wait_for

PROGRAM = os.path.abspath(sys.argv[1])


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


class Group:
    """Has few descriptors, and prints to a pipe that nobody reads."""

    def __init__(self, folder, flags):
        folder.mkdir()
        self.nodes = [Member(PROGRAM, folder, i, ["--wire", "json", "--print", *flags]) for i in (1, 2, 3)]
        self.first, self.leader = self.nodes[0], self.nodes[2]

    def start(self, *nodes):
        for node in nodes:
            node.start("prlimit", "--nofile=128")
            wait_for(f"{node.name} answers", node.status)

    def found(self, beacons):
        self.start(*self.nodes[:2])
        for beacon in beacons:
            send_datagram(BEACONS, line(beacon))
        self.start(self.leader)
        self.settle()
        self.datagram, self.heartbeat = overhear(("127.0.0.1", self.first.port), "HEARTBEAT")
        self.epoch, self.before = self.leader.status()["epoch"], self.state()

    def settle(self):
        wait_for("all follow n3", lambda: all(node.status().get("leader") == "n3" for node in self.nodes))

    def state(self):
        require(all(node.submit() == "ACK" for node in self.nodes), "an event is not acknowledged")
        return [(s["leader"], s["epoch"], s["voters"], [peer["tcp_port"] for peer in s["peers"]])
                for s in map(Member.status, self.nodes)]

    def require_unharmed(self):
        require(self.state() == self.before, f"{self.before} has become {self.state()}")

    def numbered(self, forged):
        """As by the process that it claims to be of."""
        boots = {peer["name"]: peer["boot"] for peer in self.first.status()["peers"]}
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
        yield self.order(self.first.status()["commit"])

    def possible_messages(self):
        yield self.order(self.first.status()["commit"] + 1)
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
        return sum(map(int, re.findall(r"^bellwether_peer_lies_total.* (\d+)$", self.first.get("/metrics").read().decode(), re.M)))


def forged_messages(group):
    seal = json.loads(group.datagram)["seal"]
    for forged in map(group.numbered, [*group.impossible_messages(), *group.possible_messages()]):
        for node in group.nodes:
            require(not ask(node.port, forged, {"type": "STATUS"}), f"{forged} is taken")
            for data in line(forged), b'{"type":"SEALED","seal":"%s","content":%s}' % (seal.encode(), line(forged)):
                send_datagram(("127.0.0.1", node.port), data)
    require(group.lies() == 0, "a forgery has reached the protocol")


def invented_members(group):
    for request in {"type": "ADMIT", "node": ghost(100)}, {"type": "REMOVE", "node": "n1"}, group.moved_members():
        require(ask(group.leader.port, request)["type"] == "ERROR", f"{request} is taken")
    send_datagram(BEACONS, line(group.moved_members()))


def events_of_the_group(group):
    for kind in "member_admitted", "lights.green", "dispatch.gone":
        require(group.leader.submit(type=kind) == "ERROR", f"a client submits {kind}")


def costly_json(group):
    for text in costly_lines():
        require(not ask(group.leader.port, text), f"{text[:80]} is answered")
        require(group.leader.status(), f"no answer after {text[:80]}")


@contextlib.contextmanager
def connections(port, count, data=b""):
    with contextlib.ExitStack() as stack:
        made = [stack.enter_context(connect(port)) for _ in range(count)]
        for connection in made:
            with contextlib.suppress(OSError):
                connection.sendall(data)
        yield made


def idle_connections(group):
    with connections(group.leader.port, 200), connections(group.leader.http, 200), connections(REGISTRY, 500):
        require(group.leader.get("/health").status == 200, "/health fails")
        time.sleep(0.3)
        require(group.leader.descriptors() < 110, "no descriptors are left for disk and members")


def begun_handshakes(group):
    """They never end, and a member has to get in between them."""
    hello = b"\x16\3\1\2\0\1\0\1\xfc\3\3"
    with connections(group.leader.port, 200, hello), connections(group.nodes[1].port, 200, hello):
        group.first.kill()
        group.start(group.first)
        group.settle()
        group.require_unharmed()


def endless_handshakes(group):
    """Each announces a greeting of 16 MB, and sends half of it."""
    before = group.leader.memory_mb()
    with connections(group.leader.port, 20, (b"\x16\3\3\x10\0" + b"\1\xff\xff\xff" * 1024) * 2000):
        require(group.leader.memory_mb() < before + 50, "the greetings are kept")


def costly_json_elsewhere(group):
    for text in costly_lines():
        ask(REGISTRY, text, timeout=1)
    deep = b"[" * 32_000 + b"]" * 32_000  # as deep as a datagram allows
    for kind in b"SIGHTING", b"HEARTBEAT", b"SEALED":
        for to in BEACONS, ("127.0.0.1", group.leader.port):
            send_datagram(to, b'{"content":%s,"type":"%s","seal":"","group":"bellwether"}' % (deep, kind))


def another_key(group):
    """A real node of a group with the same name, with the highest rank."""
    folder = group.first.folder.parent
    subprocess.run([PROGRAM, "keygen", "-o", folder / "other.key"], check=True, capture_output=True)
    stranger = Member(PROGRAM, folder, 9, ["--wire", "json", "--key", folder / "other.key"])
    group.start(stranger)
    time.sleep(1.5)
    follows = stranger.status().get("leader")
    stranger.kill()
    require(not follows, "a node with another key follows the leader")


def other_sites(group):
    """A page of another site whose name leads to this machine."""
    with connections(group.leader.http, 1, b"GET /status.json HTTP/1.1\r\nHost: evil.example\r\n\r\n") as [page]:
        require(b" 200 " not in page.recv(100), "another site reads the status")


def endless_lines(group):
    with connections(group.leader.port, 20, b"{" + b" " * 7_000_000) as made:
        def is_closed(connection):
            return connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1) != b"\1"
        wait_for("half of them are closed", lambda: sum(map(is_closed, made)) >= 10, 10)
        # An orderly close ends the line. With AddressSanitizer, the leader parses it for seconds, and is rightly relieved.
        if b"__asan_init" in pathlib.Path(PROGRAM).read_bytes():
            for connection in made:
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


def flood_of_requests(group):
    with connections(group.leader.port, 30, line({"type": "STATUS"}) * 10_000):
        for _ in range(20):
            require(group.leader.get("/health").status == 200, "/health fails")


def costly_requests(group):
    """Each takes the leader about a fifth of a second, or as long as one can. They come at both ports, without a pause."""
    def submit(size):
        return ask(group.leader.port, {"type": "SUBMIT_EVENT", "event": {"payload": [255] * size}})["seq"]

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
        fetch(group.leader.port, line({"type": "TAIL", "from": seq}))
        return time.monotonic() - begun

    large = submit(min(int(20_000 * 0.2 / min(map(seconds_for, [submit(20_000)] * 5))), 1 << 20))
    requests = [(group.leader.port, line({"type": "TAIL", "from": large})),
                (group.leader.http, b"GET /tail?from=%d HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n" % large)]
    end = time.monotonic() + 10  # only a node that has been steady for five seconds would take the lead
    with concurrent.futures.ThreadPoolExecutor(8) as threads:
        answered = list(threads.map(repeat, *zip(*requests * 4)))
    require(any(answered[0::2]) and any(answered[1::2]), "one of the ports has not sent the event at all")


def forged_log_lines(group):
    ask(group.first.port, {"client_id": "c", "client_type": "\n\x1b[2Jforged", "status": "register"}, {"type": "STATUS"})
    wait_for("the line is logged", lambda: b"[2Jforged" in group.first.log.read_bytes(), 5)
    require(b"\x1b" not in group.first.log.read_bytes(), "a stranger controls the terminal")


def unread_output(group):
    subprocess.run([PROGRAM, "submit", "--to", "127.0.0.1:7001"], input=b"z\n" * 2000, capture_output=True, check=True)


def submit_in_bursts(node, payload, count):
    """As large as the group orders in a tenth of a second. Under a sanitizer, a leader that gets all at once is so slow
    that it is rightly relieved."""
    burst = 1
    with connect(node.port) as connection, connection.makefile("rb") as answers:
        while count > 0:
            begun, count = time.monotonic(), count - burst
            connection.sendall(line({"type": "SUBMIT_EVENT", "event": {"payload": payload}}) * burst)
            require(all(json.loads(answers.readline())["type"] == "ACK" for _ in range(burst)), "an event is not acknowledged")
            burst *= 2 if time.monotonic() - begun < 0.05 else 1


def unread_streams(group):
    def page(path):
        return connections(group.leader.http, 3, b"GET %s HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n" % path)
    with page(b"/events"), page(b"/tail?from=1"), connections(group.leader.port, 3, line({"type": "TAIL", "from": 1})):
        submit_in_bursts(group.first, "z" * 20_000, 400)
        group.require_unharmed()


def unread_log(group):
    """Its stderr is a pipe that is full from the start."""
    group.first.kill()
    out, into = os.pipe2(os.O_NONBLOCK)
    with open(out, "rb"), open(into, "wb", buffering=0) as pipe:
        pipe.write(bytes(1 << 20))
        os.set_blocking(into, True)
        group.first.start(log=pipe)
        group.settle()
        group.require_unharmed()
        group.first.kill()
    group.start(group.first)
    group.settle()


def other_users(group):
    require(group.first.folder.stat().st_mode & 0o077 == 0, "other users may enter the data folder")


def car_again(group):
    report = {"number": 2**63 - 1, "latitude": 48.7, "longitude": 9.1}
    ask(group.first.port, {"client_id": "car7", "client_type": "Car", "status": "report_crash", "payload": report})
    for _ in range(2):
        subprocess.run([PROGRAM, "client", "--type", "car", "--client-id", "car7", "--server", "127.0.0.1:7001",
                        "--crash-every", "100ms", "--crashes", "2"], stdin=subprocess.DEVNULL, capture_output=True, check=True)
    wait_for("all five crashes are open", lambda: group.first.status()["dispatch"]["open"] == 5, 5)


def control(group):
    for count, forged in enumerate(map(group.numbered, group.impossible_messages()), 1):
        send_datagram(("127.0.0.1", group.first.port), line(forged))
        wait_for(f"{forged} is counted as a lie", lambda: group.lies() == count, 5)
    require("refuses a lie of n2" in group.first.log.read_text(), "the liar is not named")
    send_datagram(("127.0.0.1", group.first.port), line(message("CLAIM", "n1", epoch=group.epoch + 1)))
    wait_for("its own name is refused", lambda: "in the name of this node itself" in group.first.log.read_text(), 5)
    group.require_unharmed()
    requests = [{"type": "ADMIT", "node": ghost(100)}, *false_foundings(), group.moved_members()]
    for forged in [*group.possible_messages(), *requests]:
        answer = ask(group.first.port, forged, {"type": "STATUS"})
        require(answer.get("type", "ERROR") != "ERROR", f"{forged} is not well-formed: {answer}")


ATTACKS = [forged_log_lines, forged_messages, invented_members, another_key, events_of_the_group, costly_json,
           costly_json_elsewhere, idle_connections, begun_handshakes, endless_handshakes, endless_lines, flood_of_requests,
           unread_output, unread_streams, unread_log, other_sites, other_users, car_again, costly_requests]


def attack(folder, flags, attacks):
    group = Group(folder, flags)
    try:
        group.found([] if control in attacks else false_foundings())
        for one in attacks:
            if one.__name__ in (sys.argv[2:] or [one.__name__]):
                print(f"{folder.name}: {one.__name__}", flush=True)
                one(group)
                if one is not control:
                    group.require_unharmed()
    finally:
        for node in group.nodes:
            node.kill()


def main():
    with tempfile.TemporaryDirectory() as name:
        folder, os.environ["XDG_STATE_HOME"] = pathlib.Path(name), name
        subprocess.run([PROGRAM, "keygen", "-o", folder / "group.key"], check=True, capture_output=True)
        attack(folder / "loopback", [], ATTACKS)
        attack(folder / "key", ["--key", folder / "group.key"], ATTACKS)
        attack(folder / "insecure", ["--insecure"], [control])


if __name__ == "__main__":
    try:
        main()
    except Wrong as wrong:
        sys.exit(f"WRONG: {wrong}")
