"""The Bully election, with one bug. Usage: election.py NAME OTHER..."""
import sys

from link import receive, send

PATIENCE = 3  # seconds
me, *others = sys.argv[1:]
leader = ""
waited = 0


def follow(node: str) -> None:
    global leader, waited
    waited = 0
    if node != leader:
        leader = node
        print("The coordinator is", node)


while True:
    waited += 1
    if leader == me:
        for node in others:
            send(node, "coordinator")
    elif waited == PATIENCE:
        for node in others:
            if node > me:
                send(node, "election")
    elif waited > PATIENCE:
        follow(me)
    for sender, text in receive(1):
        if text == "election":
            send(sender, "ok")
        elif text == "ok":
            waited = 0
        elif text == "coordinator" and sender > me and leader != me:
            follow(sender)
