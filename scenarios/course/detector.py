"""A failure detector by pings, with one bug. Usage: detector.py PEER..."""
import sys

from link import receive, send

PATIENCE = 3  # pings
missed = dict.fromkeys(sys.argv[1:], 0)
failed: set[str] = set()

while True:
    for peer in missed:
        if missed[peer] >= PATIENCE and peer not in failed:
            failed.add(peer)
            print(peer, "has failed")
    for peer in sorted(missed.keys() - failed):
        missed[peer] += 1
        send(peer, "ping")
    for sender, text in receive(1):
        if text == "ping":
            send(sender, "pong")
        missed[sender] = 0
        if sender in failed:
            failed.remove(sender)
            print(sender, "is back")
