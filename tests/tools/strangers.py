"""A live group in the network of tests/isolated, where all ports are free, and what strangers can send to it."""
import json
import os
import pathlib
import socket
import subprocess
import sys
import time
import urllib.request

from real_nodes import Wrong, die_with_parent

BEACONS, REGISTRY = ("127.255.255.255", 9999), 9998
MAX = 2**64 - 1


def require(holds, what):
    if not holds:
        raise Wrong(what)


def wait_for(what, holds, seconds=30):
    end = time.monotonic() + seconds
    while not holds():
        require(time.monotonic() < end, f"not within {seconds} s: {what}")
        time.sleep(0.02)


def line(value):
    return (value if isinstance(value, bytes) else json.dumps(value).encode()) + b"\n"


def connect(port, timeout=10):
    return socket.create_connection(("127.0.0.1", port), timeout=timeout)


def ask(port, *values, timeout=10):
    """The first answer to these lines; {} if there is none."""
    try:
        with connect(port, timeout) as connection:
            connection.sendall(b"".join(map(line, values)))
            return json.loads(connection.makefile("rb").readline())
    except (OSError, ValueError):
        return {}


def send_datagram(to, data):
    with socket.socket(type=socket.SOCK_DGRAM) as sender:
        sender.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        sender.sendto(data, to)


class Member:
    def __init__(self, program, folder, number, flags):
        if not os.environ.get("ISOLATED"):
            sys.exit("run this by tests/isolated: it takes fixed ports, and may change routes and mounts")
        self.name, self.port, self.http = f"n{number}", 7000 + number, 8000 + number
        self.folder, self.log = folder / self.name, folder / f"{self.name}.log"
        self.command = [program, "node", "--id", str(number), "--tcp-port", str(self.port), "--http", str(self.http),
                        "--data", self.folder, "--expect", "3", "--discovery", "beacon", "--interval", "200ms", *flags]
        self.process = None

    def start(self, *prefix, log=None):
        """Nobody reads its stdout."""
        with open(self.log, "ab") as own:
            self.process = subprocess.Popen([*prefix, *self.command], stdout=subprocess.PIPE, stderr=log or own,
                                            preexec_fn=die_with_parent)

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def status(self):
        if self.process.poll() is not None:
            raise Wrong(f"{self.name} has ended: {self.log.read_text(errors='replace')[-2000:]}")
        return ask(self.port, {"type": "STATUS"})

    def submit(self, **event):
        return ask(self.port, {"type": "SUBMIT_EVENT", "event": {"payload": "x", **event}}).get("type")

    def get(self, path, **headers):
        request = urllib.request.Request(f"http://127.0.0.1:{self.http}{path}", headers=headers)
        return urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=10)

    def memory_mb(self):
        return int(pathlib.Path(f"/proc/{self.process.pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGESIZE") / 2**20

    def descriptors(self):
        return len(os.listdir(f"/proc/{self.process.pid}/fd"))


def message(kind, sender, **fields):
    return {"type": kind, "sender_id": sender, "timestamp": time.monotonic_ns(), "group": "bellwether", **fields}


def costly_lines():
    """Each would take a careless parser's stack, memory or time."""
    deep = b"[" * 100_000 + b"]" * 100_000
    keys = b"{" + b",".join(b'"%d":0' % i for i in range(200_000)) + b"}"
    for value in deep, b'{"a":' * 100_000 + b"1" + b"}" * 100_000, keys, b"[" + b"{}," * 500_000 + b"1]":
        yield b'{"type":"STATUS","request":' + value + b"}"
        yield b'{"type":"SUBMIT_EVENT","event":{"payload":' + value + b"}}"
        yield b'{"client_id":"c","client_type":"Ambulance","status":"available","payload":{"x":' + value + b"}}"
