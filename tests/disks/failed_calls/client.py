"""The client of a simulated group. It writes until the time UNTIL and past two more snapshots, has the power cut, and
then looks for all that was acknowledged: in each member's events and keys, and in a group restored from a backup.

usage: client.py BELLWETHER LOAD MEMBER...
"""
import json
import os
import socket
import subprocess
import sys
import time

BELLWETHER, LOAD, *MEMBERS = sys.argv[1:]
values = {f"old{n}": "restored" for n in range(12)} if LOAD == "restored" else {}
events = [(None, key, value) for key, value in values.items()]  # number, key, value
failures = []
lines = {}


def ask(member, *requests):
    """Their answers; none if the member fails."""
    try:
        if member not in lines:
            lines[member] = socket.create_connection((member, 8888), 3).makefile("rw")
        lines[member].writelines(json.dumps(one | {"request": n}) + "\n" for n, one in enumerate(requests))
        lines[member].flush()
        return sorted((json.loads(lines[member].readline()) for _ in requests), key=lambda one: one.get("request", 0))
    except (OSError, ValueError):
        lines.pop(member, None)
        return []


def until(condition, wish):
    end = time.time() + 40
    while not (result := condition()):
        if time.time() > end:
            sys.exit(f"WRONG: {wish}")
        time.sleep(0.1)
    return result


def put(member, keys, size):
    wanted = [(f"{key}-{len(failures)}", f"{len(events)}-{n}".ljust(size, "v")) for n, key in enumerate(keys)]
    answers = ask(member, *({"type": "KV_PUT", "key": key, "value": value} for key, value in wanted))
    done = [(answer["seq"], *pair) for pair, answer in zip(wanted, answers, strict=False) if answer.get("ok")]
    values.update((key, value) for _, key, value in done)
    events.extend(done)
    if len(done) < len(wanted):  # these may take effect at any time, so their keys are given up
        for key, _ in wanted:
            values.pop(key, None)
        failures.append(wanted)
    return done


def write(turn):
    """Single events, and now and then a batch with several snapshots. A large state grows, and then shrinks again."""
    member = MEMBERS[-1 - turn % 2 % len(MEMBERS)]
    if LOAD == "large" and len(events) < 16:
        return put(member, [f"large{len(events) % 8}"], 400_000 if len(events) < 8 else 1)
    if turn % 12 == 11:
        return put(member, [f"batch{n}" for n in range(6)] * 2, 1000)
    return put(member, [f"k{turn % 3}"], 10)


def is_ready(member):
    return any(one.get("leader") and one.get("history_complete") and "not_ready" not in one
               for one in ask(member, {"type": "STATUS"}))


def has_events(member):
    found, seq = {}, 1
    while piece := next(iter(ask(member, {"type": "TAIL", "from": seq})), {}).get("events"):
        found |= {one["seq"]: one["data"] for one in piece if one["type"] == "kv.put"}
        seq = piece[-1]["seq"] + 1
    return all({"key": key, "value": value} in ([found.get(seq)] if seq else found.values())
               for seq, key, value in events)


def read_keys(member):
    answers = ask(member, *({"type": "KV_GET", "key": key} for key in values))
    return all(one["type"] == "ACK" for one in answers) and dict(zip(values, answers, strict=False))


def check(member, name):
    until(lambda: is_ready(member), f"{name} does not serve again")
    found = until(lambda: read_keys(member), f"{name} reads no keys")
    if any(found[key]["value"] != value for key, value in values.items()):
        sys.exit(f"WRONG: {name} has lost a value")
    until(lambda: has_events(member), f"`tail` of {name} lacks events")


def main():
    turn = 0
    while time.time() < float(os.environ["UNTIL"]):
        write(turn)
        time.sleep(0.1)
        turn += 1
    for member in MEMBERS:
        until(lambda member=member: is_ready(member), f"{member} does not serve again")
    for _ in range(12):
        until(lambda: put(MEMBERS[-1], ["later"], 10), "no write is acknowledged")
    print("cut the power")
    time.sleep(1)
    lines.clear()
    for member in MEMBERS:
        check(member, member)
    subprocess.run([BELLWETHER, "backup", "--to", f"{MEMBERS[0]}:8888", "--insecure", "-o", "backup"], check=True)
    subprocess.run([BELLWETHER, "restore", "backup", "--data", "copy"], check=True)
    subprocess.Popen([BELLWETHER, "node", "--data", "copy", "--insecure"])
    check("127.0.0.1", "the backup")
    print(f"all is there: {len(events)} events")
    time.sleep(1)


sys.excepthook = lambda _, error, __: print(f"WRONG: {error!r}")
main()
