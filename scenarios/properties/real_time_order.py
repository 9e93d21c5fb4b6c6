"""A rule of your own: an event that is submitted after another was acknowledged comes later in the order."""

import json
import sys

acknowledged: tuple[int, str] = (0, "")  # the highest number so far, and its event
must_follow: dict[str, tuple[int, str]] = {}
with open(sys.argv[1], encoding="utf-8") as trace:
    for record in map(json.loads, trace):
        if record["kind"] == "submit":
            must_follow[record["event"]] = acknowledged
        elif record["kind"] == "ack":
            seq, earlier = must_follow[record["event"]]
            if record["seq"] <= seq:
                sys.exit(f"{record['event']} does not follow {earlier}, which was acknowledged before its submission")
            acknowledged = max(acknowledged, (record["seq"], record["event"]))
