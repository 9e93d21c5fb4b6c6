#!/usr/bin/env python3
"""One damaged store and one crash must lose nothing that was acknowledged.

    amnesia.py BELLWETHER

n2 is down while n1 and n3 acknowledge events. All stop, n1's store is damaged or replaced by an old copy, and n1 and n2
come back: they are a majority, but neither has the events. When n3 is back, too, all three must have them. Then n1's
folder is copied, and a second process is started with the copy: it must end and say why, and the group must go on.
Only the standard library is used. Exit code: 0 all held, 1 something did not.
"""
import copy as copy_module
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time

from real_nodes import CONFIG, MEMBERS, Node, free_ports

EVENTS = 1000


def wait_for(what, seconds, words):
    end = time.monotonic() + seconds
    while not what():
        if time.monotonic() > end:
            raise SystemExit(f"FAILED: {words}")
        time.sleep(0.05)


def leader(nodes):
    """That all these nodes follow; null: there is none."""
    leaders = {node.status().get("leader") for node in nodes}
    return leaders.pop() if len(leaders) == 1 else None


def acknowledged(node, names):
    """How many of these events are acknowledged when all are answered, or after some seconds."""
    node.connect()
    node.send([{"type": "SUBMIT_EVENT", "request": name, "event": {"payload": name}} for name in names])
    count, end = 0, time.monotonic() + 20
    while count < len(names) and time.monotonic() < end:
        count += sum(answer["type"] == "ACK" for answer in node.answers(1) or [])
    node.line.close()
    return count


def flip(folder, _old):
    log = bytearray((folder / "store.db-wal").read_bytes())
    log[len(log) // 2] ^= 1
    (folder / "store.db-wal").write_bytes(log)


def cut(folder, _old):
    os.truncate(folder / "store.db-wal", (folder / "store.db-wal").stat().st_size // 2)


def copy_over(folder, old):
    shutil.copytree(old, folder, dirs_exist_ok=True)


def copy_in_place(folder, old):
    shutil.rmtree(folder)
    shutil.copytree(old, folder)


def found(folder, program):
    (folder / "node.yaml").write_text(CONFIG.format(snapshots=0))
    ports = free_ports(MEMBERS + 2)
    seeds = ",".join(f"127.0.0.1:{port}" for port in ports[:MEMBERS])
    nodes = [Node(program, folder, f"n{i + 1}", ports[i], seeds) for i in range(MEMBERS)]
    for node in nodes:
        node.start()
    wait_for(lambda: leader(nodes), 20, "no leader")
    return nodes, ports[MEMBERS:]


def lose_memory(nodes, damage):
    n1, n2, n3 = nodes
    old = n1.folder.with_name("old")
    acknowledged(n1, ["early"])
    shutil.copytree(n1.folder, old)  # while it runs
    n2.stop()
    wait_for(lambda: leader([n1, n3]), 20, "n1 and n3 have no leader")
    names = [f"e{i}" for i in range(EVENTS)]
    count = acknowledged(n3, names)
    n1.stop(), n3.stop()
    damage(n1.folder, old)
    if damage is copy_in_place:  # the node cannot know how old a copy is; the operator does as it advises
        n1.start()
        if not ends(n1, "empty its folder"):
            return False
        shutil.rmtree(n1.folder)
    n1.start(), n2.start()
    wait_for(lambda: n1.status() and n2.status(), 20, "n1 and n2 do not answer")
    time.sleep(1.5)  # enough for a leader, if there could be one
    alone = leader([n1, n2])
    n3.start()
    wait_for(lambda: leader(nodes), 20, "no leader when all are back")
    end = time.monotonic() + 20
    while time.monotonic() < end:
        for node in nodes:
            node.read_events()
        have = [len(set(names) & set(node.events.values())) for node in nodes]
        if min(have) == EVENTS:
            break
        time.sleep(0.1)
    said = "has lost its memory" in n1.log.read_text()
    print(f"{damage.__name__}: {count} acknowledged; n1 and n2 alone follow {alone}; then the nodes have {have}; "
          f"n1 {'tells' if said else 'does not tell'} that it has lost its memory", flush=True)
    return count == EVENTS and alone is None and min(have) == EVENTS and said


def copy_of(node, port):
    """A node with a copy of this one's folder, at another port."""
    copy = copy_module.copy(node)
    copy.folder, copy.port = node.folder.with_name(f"copy{port}"), port
    copy.log, copy.printed = (folder.with_name(f"copy{port}{folder.suffix}") for folder in (node.log, node.printed))
    shutil.copytree(node.folder, copy.folder)
    instead = {str(node.folder): str(copy.folder), str(node.port): str(port)}
    copy.command = [instead.get(word, word) for word in node.command] + ["--moved"]
    return copy


def ends(node, words):
    """The process ends by itself with these words."""
    try:
        code = node.process.wait(timeout=15)
    except subprocess.TimeoutExpired:
        code = None
    last = node.log.read_text().splitlines()[-1]
    print(f"  exit code {code}: {last}", flush=True)
    return code == 2 and words in last


def start_copies(nodes, ports):
    """The folder of n1 is copied while n1 runs, and a process is started with the copy."""
    n1, others = nodes[0], nodes[1:]
    print("a copied folder beside n1, which runs:")
    copy = copy_of(n1, ports[0])
    copy.start()
    held = ends(copy, "runs already") and acknowledged(n1, ["late"]) == 1
    print("a copied folder beside n1, which does not answer until the copy has taken its place:")
    n1.process.send_signal(signal.SIGSTOP)
    copy = copy_of(n1, ports[1])
    copy.start()
    wait_for(lambda: copy.status().get("role") == "follower", 20, "the copy does not take part")
    n1.process.send_signal(signal.SIGCONT)
    held = ends(n1, "was started again") and held
    held = acknowledged(copy, ["later"]) == 1 and leader([copy, *others]) is not None and held
    copy.stop()
    return held


def move_house(nodes):
    """All folders are copied to another disk, and the originals are gone: --moved tells that these are no old copies."""
    for node in nodes:
        node.stop()
    for node in nodes:
        copy = node.folder.with_name("moving")
        shutil.copytree(node.folder, copy)
        shutil.rmtree(node.folder)
        copy.rename(node.folder)
        node.command.append("--moved")
        node.start()
    wait_for(lambda: leader(nodes), 20, "no leader after all folders were copied, with --moved")
    return acknowledged(nodes[1], ["moved"]) == 1


def main(program):
    held = True
    for damage in (flip, cut, copy_over, copy_in_place):
        with tempfile.TemporaryDirectory(prefix="bellwether_amnesia") as folder:
            nodes, free = found(pathlib.Path(folder), program)
            held = lose_memory(nodes, damage) and held
            if damage is copy_over:
                held = move_house(nodes) and held
            if damage is flip:
                held = start_copies(nodes, free) and held
            for node in nodes:
                node.stop()
    print("all held" if held else "FAILED")
    return 0 if held else 1


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit(main(os.path.abspath(sys.argv[1])))
