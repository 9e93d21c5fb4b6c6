"""What the three programs share: texts over UDP, and the lines that the user types."""
import os
import select
import socket
import time
from collections.abc import Iterator

PORT = 7000
KEYBOARD = "keyboard"
udp = socket.socket(type=socket.SOCK_DGRAM)
udp.bind(("", PORT))


def send(node: str, text: str) -> None:
    udp.sendto(f"{socket.gethostname()} {text}".encode(), (node, PORT))


def receive(seconds: float) -> Iterator[tuple[str, str]]:
    """All that arrives within this time, each text with its sender."""
    end = time.monotonic() + seconds
    while (left := end - time.monotonic()) > 0:
        ready = select.select([udp.fileno(), 0], [], [], left)[0]
        if udp.fileno() in ready:
            sender, text = udp.recv(2000).decode().split(" ", 1)
            yield sender, text
        if 0 in ready:
            for line in os.read(0, 65536).decode().splitlines():
                yield KEYBOARD, line
