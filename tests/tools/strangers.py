"""What strangers can send to a live group in the network of tests/isolated."""
import socket
import time

BY_BEACONS = ["--expect", "3", "--discovery", "beacon", "--interval", "200ms"]  # the flags of its members
BEACONS, REGISTRY = ("127.255.255.255", 9999), 9998
MAX = 2**64 - 1


def send_datagram(to, data):
    with socket.socket(type=socket.SOCK_DGRAM) as sender:
        sender.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        sender.sendto(data, to)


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
