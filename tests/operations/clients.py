"""What real clients do when a member fails, and whether the simulator predicts their waits."""
import http.client
import json
import math
import pathlib
import signal
import subprocess
import threading
import time

from links import firewall, found_on_machines
from support.lab import ALL, until

RATE, LOAD_SECONDS, FAULT_AT, FAULT_SECONDS = 30, 16, 3, 8
FAULTS = ("crash", 3), ("pause", 3), ("pause", 1), ("isolate", 3), ("terminate", 3), ("partition", 3)


def begin_submit(lab, first, prefix=()):
    order = ",".join(lab.at(i) for i in [first, *(other for other in ALL if other != first)])
    client = subprocess.Popen([*prefix, lab.program, "submit", "--json", "--to", order], text=True, bufsize=1,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    lab.children.append(client)
    return client


def wait_until_ready(lab):
    until(lambda: lab.leader() == "n3" and not any("not_ready" in lab.status(i) for i in ALL))


def case_submit_leaves_a_frozen_member(lab):
    lab.found()
    wait_until_ready(lab)
    client = begin_submit(lab, 1)
    print("before", file=client.stdin)
    assert "seq" in json.loads(client.stdout.readline())
    lab.nodes[1].send_signal(signal.SIGSTOP)
    print("after", file=client.stdin)
    assert "seq" in json.loads(client.stdout.readline())
    lab.nodes[1].send_signal(signal.SIGCONT)
    assert "does not answer; unanswered lines, which are submitted again: 1" in client.communicate()[1]
    last = lab.put(1, "last")
    until(lambda: lab.status(2)["delivered"] >= last)
    assert list(lab.events(2).values()) == ["before", "after", "last"]


def case_kv_finishes_a_write_whose_member_dies(lab):
    """The write is ordered while its member is frozen, so only the answer to a repetition can tell its result."""
    lab.found()
    wait_until_ready(lab)
    assert lab.kv(1, "put colour red") == (0, "")
    lab.nodes[3].send_signal(signal.SIGSTOP)
    client = subprocess.Popen([lab.program, "kv", "--to", lab.at(1), "cas", "colour", "red", "green"])
    lab.children.append(client)
    time.sleep(0.7)  # less than the leader needs to be suspected
    lab.stop(1)
    lab.nodes[3].send_signal(signal.SIGCONT)
    assert client.wait() == 0
    assert lab.kv(2, "get colour") == (0, "green\n")


def case_the_feed_ends_where_it_would_mislead(lab):
    def open_feed(headers):
        feed = http.client.HTTPConnection(lab.host(1), lab.http(1), timeout=60)
        feed.request("GET", "/tail?from=1", headers=headers)
        return feed.getresponse()

    lab.found()
    lab.put(1, "first")
    feed = open_feed({})
    first = next(line for line in feed if line.startswith(b"id: 1@")).decode()[4:-1]
    assert next(line for line in open_feed({"Last-Event-ID": first}) if line.startswith(b"id:")).startswith(b"id: 2@")
    for of_other_history in "1@0123", first + "0":
        assert b"event: gone" in open_feed({"Last-Event-ID": of_other_history}).read()
    lab.stop(2, 3)
    assert b"event: unavailable" in feed.read()


def strike(lab, fault, victim):
    time.sleep(FAULT_AT)
    if fault in ("isolate", "partition"):
        firewall("add", victim)
    else:
        signals = {"crash": signal.SIGKILL, "pause": signal.SIGSTOP, "terminate": signal.SIGTERM}
        lab.nodes[victim].send_signal(signals[fault])
    time.sleep(FAULT_SECONDS)
    if fault in ("isolate", "partition"):
        firewall("del", victim)
    elif fault == "pause":
        lab.nodes[victim].send_signal(signal.SIGCONT)
    else:
        lab.nodes[victim].wait()
        lab.start(victim)


def real_waits(lab, fault, victim):
    """The p99 and the longest. In a partition, each client is on the machine of its first member."""
    wait_until_ready(lab)
    clients = {i: begin_submit(lab, i, lab.prefixes[i] if fault == "partition" else ()) for i in ALL}
    due = {i: [] for i in ALL}
    waits = []

    def read(i):
        for line in clients[i].stdout:
            answer = json.loads(line)
            if "seq" in answer:
                waits.append(time.monotonic() - due[i][answer["line"] - 1])

    def write():
        begin = time.monotonic()
        for turn in range(RATE * LOAD_SECONDS):
            i = ALL[turn % len(ALL)]
            due[i].append(begin + turn / RATE)
            time.sleep(max(0, due[i][-1] - time.monotonic()))
            print("." * 100, file=clients[i].stdin)
        for client in clients.values():
            client.stdin.close()

    threads = [threading.Thread(target=write), *(threading.Thread(target=read, args=(i,)) for i in ALL)]
    for thread in threads:
        thread.start()
    strike(lab, fault, victim)  # in this thread, since a node ends with the one that has started it
    for thread in threads:
        thread.join()
    assert len(waits) == RATE * LOAD_SECONDS
    return sorted(waits)[math.ceil(len(waits) * 0.99) - 1], max(waits)


def predicted_waits(lab, command, fault, victim, later=0):
    target = "east | west" if fault == "partition" else f"n{victim}"
    pathlib.Path("waits.yaml").write_text(f"""version: 1
duration: {LOAD_SECONDS + 6}s
nodes: 3
network: {{latency: 100us, loss: 0%, regions: {{east: n3, west: [n1, n2]}}}}
workload: [{{submit: {RATE}/s, start: 3s, stop: {3 + LOAD_SECONDS}s}}]
faults: [{{at: {(3 + FAULT_AT) * 1000 + later}ms, {fault}: {target}, for: {FAULT_SECONDS}s}}]
""")
    done = lab.call(f"{command} waits.yaml --json")
    assert done.returncode == 0, done.stdout + done.stderr
    figures = json.loads(done.stdout)["results"][0]["figures"]
    return figures["ack_p99_ms"] / 1000, figures["wait_max_ms"] / 1000


def case_long_client_waits(lab):
    """The table in benchmarks.md."""
    found_on_machines(lab)
    far_off = []
    print("| fault | `submit` | `run` | `live` |")
    for fault, victim in FAULTS:
        real = real_waits(lab, fault, victim)
        predicted = [predicted_waits(lab, command, fault, victim) for command in ("run", "live")]
        cells = " | ".join(f"{p99:.2f} s, {longest:.2f} s" for p99, longest in (real, *predicted))
        print(f"| {fault} n{victim} | {cells} |", flush=True)
        # A real fault strikes anywhere between two heartbeats, which decides when it is noticed.
        phases = [predicted_waits(lab, "run", fault, victim, later)[0] for later in range(0, 500, 50)]
        far_off += [(fault, victim) for p99 in (real[0], predicted[1][0])
                    if min(abs(p99 - one) for one in phases) > max(0.2, p99 / 10)]
    assert not far_off, far_off
