"""lin-kv by one round of Paxos for each request (Rystsov: "CASPaxos", 2018). A request is tried once."""

import json
import os

from node import Node

node = Node()
slots = {}  # by key: the promised ballot, the accepted one, and its value
rounds = {}  # by ballot number: this node's open requests
highest = 0  # ballot number
if os.path.exists("journal"):
    with open("journal") as saved:
        for line in saved:
            key, slots[key], highest = json.loads(line)
journal = open("journal", "a")


def slot_of(key):
    return slots.setdefault(key, {"promised": [0, ""], "accepted": [0, ""], "value": None})


def save(key):
    print(json.dumps([key, slot_of(key), highest]), file=journal, flush=True)


def send_all(body):
    for name in [node.name, *node.others]:
        node.send(name, body)


def is_quorum(nodes):
    return 2 * len(nodes) > 1 + len(node.others)


def on_request(message):
    global highest
    highest += 1
    key = message["body"]["key"]
    save(key)
    rounds[highest] = {"request": message, "promises": {}, "accepts": set()}
    send_all({"type": "prepare", "key": key, "ballot": [highest, node.name]})


@node.on("prepare")
def prepare(message):
    global highest
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    slot, highest = slot_of(key), max(highest, ballot[0])
    if ballot > slot["promised"]:
        slot["promised"] = ballot
        save(key)
        node.send(message["src"], {"type": "promise", "ballot": ballot, "last": [slot["accepted"], slot["value"]]})


def execute(request, value):
    """The new value, and the answer."""
    if request["type"] == "write":
        return request["value"], {"type": "write_ok"}
    if value is None:
        return value, {"type": "error", "code": 20}
    if request["type"] == "read":
        return value, {"type": "read_ok", "value": value}
    if value != request["from"]:
        return value, {"type": "error", "code": 22}
    return request["to"], {"type": "cas_ok"}


@node.on("promise")
def promise(message):
    ballot = message["body"]["ballot"]
    mine = rounds.get(ballot[0])
    if not mine or "answer" in mine:
        return
    mine["promises"][message["src"]] = message["body"]["last"]
    if is_quorum(mine["promises"]):
        request = mine["request"]["body"]
        _, value = max(mine["promises"].values(), key=lambda last: last[0])
        value, mine["answer"] = execute(request, value)
        send_all({"type": "accept", "key": request["key"], "ballot": ballot, "value": value})


@node.on("accept")
def accept(message):
    key, ballot = message["body"]["key"], message["body"]["ballot"]
    slot = slot_of(key)
    if ballot >= slot["promised"]:
        slot.update(promised=ballot, accepted=ballot, value=message["body"]["value"])
        save(key)
        node.send(message["src"], {"type": "accepted", "ballot": ballot})


@node.on("accepted")
def accepted(message):
    number = message["body"]["ballot"][0]
    if mine := rounds.get(number):
        mine["accepts"].add(message["src"])
        if is_quorum(mine["accepts"]):
            node.answer(rounds.pop(number)["request"], mine["answer"])


for kind in ("read", "write", "cas"):
    node.on(kind)(on_request)
node.run()
