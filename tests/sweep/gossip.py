"""A node for the test `echo` that also sends a map of so many keys to a peer, with each answer."""

import json
import sys

TABLE = json.dumps({f"k{i}": [i, 1] for i in range(int(sys.argv[1]))})

for line in sys.stdin:
    if '"gossip"' in line[:100]:  # of a peer; parsing it would cost more than what is measured
        continue
    message = json.loads(line)
    me, body = message["dest"], message["body"]
    if body["type"] == "echo":
        peer = "n2" if me == "n1" else "n1"
        print(f'{{"src": "{me}", "dest": "{peer}", "body": {{"type": "gossip", "table": {TABLE}}}}}')
    answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "echo": body.get("echo")}
    print(json.dumps({"src": me, "dest": message["src"], "body": answer}), flush=True)
