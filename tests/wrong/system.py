"""A primary with proxies, for every workload. The first node has the state, and the others pass requests on to it.

usage: system.py WORKLOAD FILE [server | adapter]     FILE holds `right`, or how it is wrong
"""
import copy
import json
import os
import select
import socket
import sys
import time

from models import MODELS, error

WORKLOAD, WAY_FILE, ROLE = [*sys.argv[1:], "program"][:3]
with open(WAY_FILE) as file:
    WAY = file.read()
SERVER, ADAPTER = 5000, 5001
UPDATES = {"echo", "generate", "broadcast", "add", "write", "send", "txn", "submit", "acquire", "transfer"}


def invented(value, key=""):
    """The request with values that no client uses."""
    if key == "txn":
        return [[step, name, written and written + 10**6] for step, name, written in value]
    if isinstance(value, dict):
        return {name: invented(one, name) for name, one in value.items()}
    if key in ("echo", "event"):
        return value + "000"
    return value + 10**6 if key in ("message", "element", "delta", "value", "msg", "owner", "to") else value


class Node:
    def __init__(self):
        self.name = self.primary = self.delayed = None
        self.model, self.updates = MODELS[WORKLOAD](), 0
        self.answers, self.passed_on, self.delivered = {}, {}, 0
        self.began = time.monotonic()
        self.peers, self.updated, self.copied = [], [], 0

    def send(self, to, body):
        line = json.dumps({"src": self.name, "dest": to, "body": body}) + "\n"
        if ROLE == "server":
            udp.sendto(line.encode(), (to, SERVER) if to.startswith("n") else ("127.0.0.1", ADAPTER))
        else:
            os.write(1, line.encode())

    def execute(self, request):
        """Every third update goes wrong."""
        if WAY == "shares-a-file":
            return self.execute_by_file(request)
        if request["type"] not in UPDATES:
            return self.model.apply(request)
        self.updates += 1
        way = WAY if self.updates % 3 == 0 else "right"
        if way == "swallows":
            return self.fail_quietly(request)
        model = copy.deepcopy(self.model) if way in ("loses", "reorders") else self.model
        answer = model.apply(invented(request) if way == "invents" else request)
        if way == "invents" and "txn" in request:
            steps = zip(answer["txn"], request["txn"], strict=True)
            answer["txn"] = [got if got[0] == "r" else asked for got, asked in steps]
        if way == "repeats":
            self.model.apply(request)
        if self.delayed:
            self.model.apply(self.delayed)
        self.delayed = request if way == "reorders" else None
        return answer

    def execute_by_file(self, request):
        """No node sends a message. That would be right if all of them saw one file beside the way's."""
        self.model = MODELS[WORKLOAD]()
        with open(WAY_FILE + ".requests", "a+") as file:
            print(json.dumps(request), file=file)
            file.seek(0)
            return [self.model.apply(json.loads(line)) for line in file][-1]

    def fail_quietly(self, request):
        """The client learns nothing, which is allowed. Only the log shows the mistake."""
        import traceback
        try:
            return request["no such field"]
        except KeyError:
            traceback.print_exc()
            return error(13)

    def push(self, request):
        """Each update carries all earlier ones to the copies, so only the loss of the last one stays."""
        self.updated.append(request)
        for peer in self.peers:
            self.send(peer, {"type": "push", "updates": self.updated})

    def on_push(self, updates):
        for request in updates[self.copied:]:
            self.model.apply(request)
        self.copied = max(self.copied, len(updates))
        self.deliver(0, self.model.events)

    def has_halted(self):
        if WAY == "halts-after-removal":
            return self.name == self.primary and os.path.exists("removed")
        return WAY == "stops" and time.monotonic() > self.began + 4

    def ignores(self, request):
        is_last, is_update = all(peer < self.name for peer in self.peers), request["type"] in UPDATES
        stopped = {"goes-mute": True, "one-node-goes-mute": is_last, "stops-one-type": is_update,
                   "one-node-stops-one-type": is_last and is_update}
        return WAY == "never-answers" or (stopped.get(WAY) and time.monotonic() > self.began + 4)

    def on_request(self, client, request):
        key = f"{client}:{request['msg_id']}"
        if self.ignores(request):
            return
        reads_copy = WAY == "loses-last-write" and request["type"] not in UPDATES
        if self.has_halted():
            self.send(client, error(11) | {"in_reply_to": request["msg_id"]})
        elif self.name == self.primary or reads_copy:
            self.send(client, self.answer(key, request))
        else:
            self.passed_on[key] = (time.monotonic(), {"type": "pass", "key": key, "request": request})
            self.send(self.primary, self.passed_on[key][1])

    def answer(self, key, request):
        if key not in self.answers:
            head = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
            self.answers[key] = head | self.execute(request)
            self.deliver(0, self.model.events)
            if WAY == "loses-last-write" and request["type"] in UPDATES:
                self.push(request)
        return self.answers[key]

    def deliver(self, first, events):
        if WAY == "stops-reporting" and time.monotonic() > self.began + 2:
            return
        events = events[self.delivered - first:]
        for event in reversed(events) if WAY == "reorders" else events:
            self.delivered += 1
            self.send("judge", {"type": "deliver", "event": event, "seq": self.delivered})

    def on_message(self, source, body):
        if body["type"] == "init":
            self.name = body["node_id"]
            self.primary = self.name if WAY in ("never-replicates", "shares-a-file") else body["node_ids"][0]
            self.peers = [peer for peer in body["node_ids"] if peer != self.name]
        if body["type"] in ("init", "topology"):
            self.send(source, {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]})
        elif source.startswith("c"):
            self.on_request(source, body)
        elif self.name:
            self.on_peer(source, body)

    def on_peer(self, source, body):
        if body["type"] == "push":
            self.on_push(body["updates"])
        elif body["type"] == "pass" and not self.has_halted():
            answer = self.answer(body["key"], body["request"])
            self.send(source, {"type": "result", "key": body["key"], "answer": answer})
        elif body["type"] == "result" and self.passed_on.pop(body["key"], None):
            self.send(body["key"].split(":")[0], body["answer"])
        elif body["type"] == "fetch":
            self.send(source, body | {"type": "events", "events": self.model.events[body["first"]:]})
        elif body["type"] == "events":
            self.deliver(body["first"], body["events"])

    def tick(self):
        self.passed_on = {key: one for key, one in self.passed_on.items() if one[0] + 3 > time.monotonic()}
        if WAY == "loses-last-write":
            return
        for _, body in self.passed_on.values():
            self.send(self.primary, body)
        if WORKLOAD == "total-order" and self.name != self.primary:
            self.send(self.primary, {"type": "fetch", "first": self.delivered})


def serve(descriptor):
    node, rest, due = Node(), b"", time.monotonic()
    while True:
        if select.select([descriptor], [], [], max(0, due - time.monotonic()))[0]:
            *lines, rest = (rest + os.read(descriptor, 1 << 16)).split(b"\n")
            for message in map(json.loads, lines):
                node.on_message(message["src"], message["body"])
        if time.monotonic() >= due:
            due = time.monotonic() + 0.5
            node.tick()


def adapt():
    while not os.path.exists("listens"):
        time.sleep(0.2)
    while True:
        if 0 in select.select([0, udp], [], [])[0]:
            udp.sendto(os.read(0, 1 << 15), ("127.0.0.1", SERVER))
        else:
            os.write(1, udp.recv(1 << 16))


if ROLE == "program":
    serve(0)
udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
udp.bind(("", SERVER if ROLE == "server" else ADAPTER))
if ROLE == "server":
    os.close(os.open("listens", os.O_CREAT))
    serve(udp.fileno())
adapt()
