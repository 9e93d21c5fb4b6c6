#!/usr/bin/env python3
"""A city under fire: three live servers, 200 cars, 30 ambulances, 5 hospitals, a crash a second, and kill -9 of the
leader each minute, which comes back ten seconds later.

    dispatch_soak.py BELLWETHER [SECONDS [KILL_EVERY]]      300 and 60 if left out

At the end every crash that was acknowledged to its car must be completed, each exactly once, at all three servers.
Only the standard library is used. Exit code: 0 all held, 1 something did not.
"""
import collections
import json
import pathlib
import sys
import tempfile
import time

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1]))
from support.lab import ALL, Lab, free_ports, require, text, until

DRAIN = 180  # seconds for what is open when the last crash is reported


def start_fleet(lab, kind, count, *more):
    return lab.spawn([lab.program, "client", "--type", kind, "--fleet", str(count), "--json", "--server",
                      ",".join(map(lab.at, ALL)), *more], f"{kind}.jsonl")


def news_of_cars():
    counts = collections.Counter()
    seen = collections.Counter()
    for news in map(json.loads, text("car.jsonl").splitlines()):
        counts[news["event"]] += 1
        if news["event"] == "acknowledged":
            seen[news["client"], news["number"]] += 1
    return counts, seen


def leading(lab):
    return next((i for i in ALL if lab.status(i).get("role") == "leader"), None)


def run(lab, seconds=300.0, kill_every=60.0):
    lab.found()
    start_fleet(lab, "ambulance", 30)
    start_fleet(lab, "hospital", 5, "--beds", "12")
    cars = start_fleet(lab, "car", 200, "--crash-every", "200s", "--for", f"{seconds}s")
    begun, kills, down = time.monotonic(), 0, None
    while cars.poll() is None:
        time.sleep(0.2)
        spent = time.monotonic() - begun
        if down is not None and spent > down[1]:
            lab.start(down[0])
            down = None
        if spent > kill_every * (kills + 1) and spent < seconds - 20 and (leader := leading(lab)) is not None:
            down = (leader, spent + 10)
            lab.stop(leader)
            kills += 1
            print(f"{spent:6.1f} s  kill -9 of n{leader}, which leads", flush=True)
    if down is not None:
        lab.start(down[0])
    counts, seen = news_of_cars()
    until(lambda: all(lab.status(i).get("dispatch", {}).get("open") == 0 for i in ALL), DRAIN, "no crash is open")
    completed = {f"n{i}": lab.status(i)["dispatch"]["completed"] for i in ALL}
    print(f"{counts['reported']} reported, {len(seen)} acknowledged, completed {completed}, {kills} leaders killed, "
          f"{counts['disconnected']} times a car was moved")
    # What was reported and not acknowledged by the end may be completed or not.
    right = all(len(seen) <= count <= counts["reported"] for count in completed.values())
    right = right and len(set(completed.values())) == 1 and len(seen) > 0 and all(n == 1 for n in seen.values())
    require(right, "not every acknowledged crash is completed exactly once")
    print("all held")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    with Lab(sys.argv[1], ports=free_ports(), folder=tempfile.mkdtemp(prefix="bellwether_soak")) as city:
        run(city, *map(float, sys.argv[2:]))
