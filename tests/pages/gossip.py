"""An echo node that tells the next node of each request, in messages of the types that its arguments name."""

import json
import sys


def send(source, to, body):
    print(json.dumps({"src": source, "dest": to, "body": body}), flush=True)


word, *types = (json.loads(f'"{argument}"') for argument in sys.argv[1:])
for line in sys.stdin:
    message = json.loads(line)
    body, me = message["body"], message["dest"]
    answer = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if body["type"] == "init":
        nodes = body["node_ids"]
        send(me, message["src"], answer)
    elif body["type"] == "echo":
        for kind in types:
            send(me, nodes[(nodes.index(me) + 1) % len(nodes)], {"type": kind, "word": word})
        send(me, message["src"], {**answer, "echo": body["echo"]})
