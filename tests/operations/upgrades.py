"""What the releases have written (tests/releases), and their running groups."""
import concurrent.futures
import itertools
import json
import os
import subprocess
import sys
import threading
import time

from repetitions import numbered, other_clients, send
from support.lab import ALL, TESTS, shell, text, unpack, until


def has_all(lab, ids=ALL):
    expected = json.loads(text("expected.json"))
    old_events = {int(seq): payload for seq, payload in expected["events"].items()}.items()
    last = lab.put(ids[0], "next")
    for i in ids:
        until(lambda i=i: lab.status(i).get("delivered", 0) >= last)
        until(lambda i=i: old_events <= lab.events(i).items())  # a member lists none while it copies a gap
        status = lab.get(i, "/status.json")[1]
        assert status["node"]["dispatch"] == expected["dispatch"]
        assert "a1" in json.dumps(status["city"])
        assert "lost its memory" not in lab.log(i)


def opens(lab, release):
    unpack(release)
    lab.start(*ALL, flags="--config node.yaml --moved")
    has_all(lab)
    lab.spawn([lab.program, "client", "--type", "light", "--lamp", "1/north", "--server", lab.at(1)], "lamp.log")
    until(lambda: "GREEN" in text("lamp.log").upper())
    identity = lab.group_id()
    assert lab.kv(1, "put colour purple") == (0, "")
    lab.stop(*ALL)
    lab.start(*ALL, flags="--config node.yaml")
    has_all(lab)
    assert lab.group_id() == identity
    assert lab.kv(2, "get colour") == (0, "purple\n")
    lab.remove(1, 2)
    lab.start(4, flags="--config node.yaml --name n1")
    until(lambda: lab.status(4).get("role") == "follower")
    assert lab.status(4)["member"] == "n1" and lab.kv(4, "get colour") == (0, "purple\n")


def case_folders_of_b5195b8f(lab):
    opens(lab, "b5195b8f")


def opens_with_key_and_cursor(lab, release):
    lab.flags += ["--key", "key"]
    opens(lab, release)
    done = lab.call(f"tail --to {lab.at(2)} --cursor cursor --count 1")
    assert json.loads(done.stdout)["seq"] == 6


def case_folders_of_c8f2b2e2(lab):
    opens_with_key_and_cursor(lab, "c8f2b2e2")


def case_folders_of_54085717(lab):
    opens_with_key_and_cursor(lab, "54085717")
    assert lab.kv(4, "get stored") == (0, "in the snapshot\n")


def case_folders_of_5d8b98a2(lab):
    opens_with_key_and_cursor(lab, "5d8b98a2")
    assert lab.kv(4, "get stored") == (0, "in the snapshot\n")


def opens_with_backup(lab, release):
    opens_with_key_and_cursor(lab, release)
    assert lab.call("restore backup --data n7").returncode == 0
    lab.start(7, flags="--config node.yaml", seeds=[])
    assert lab.kv(4, "get stored") == lab.kv(7, "get stored") == (0, "in the snapshot\n")


def case_folders_of_d8e60bbd(lab):
    opens_with_backup(lab, "d8e60bbd")


def case_folders_of_4b6fe981(lab):
    opens_with_backup(lab, "4b6fe981")


def case_folders_of_09a3878d(lab):
    opens_with_backup(lab, "09a3878d")


def case_forgotten_clients_of_4b6fe981(lab):
    """The group still knows a copy from its last client, and that it has forgotten the first."""
    unpack("forgotten-clients")
    assert lab.call("restore backup --data n7").returncode == 0
    for i in 1, 7:
        lab.start(i, flags="--moved", seeds=[])
        last = lab.put(i, "next")
        assert next(send(lab, i, numbered("job11-99", "job") | {"since": 1}))["seq"] < last
        assert next(send(lab, i, numbered("first", "once") | {"since": 1}))["uncertain"]
        lab.stop(i)


def case_study_and_trace_of_4b6fe981(lab):
    unpack("study-and-trace")
    assert lab.call("run study.yaml --seeds 1..10 --csv today.csv").returncode == 0
    then, today = (set(text(file).partition("\n")[0].split(",")) for file in ("study.csv", "today.csv"))
    assert then <= today, then - today
    for files in "study.csv", "study.csv today.csv":
        done = lab.call(f"compare {files} --details")
        assert done.returncode in (0, 1) and "failover_max_ms" in done.stdout, done
    assert "holds effect back: it waits for cause" in lab.call("export held.jsonl --to mermaid --around effect").stdout


def case_keys_and_backup_of_5d8b98a2(lab):
    unpack("keys-and-failure")
    for i, source in (7, "backup"), (8, "n1"):
        done = lab.call(f"restore {source} --data n{i}")
        assert (done.returncode, done.stderr) == (0, ""), done
    for i in 1, 7, 8:
        lab.start(i, flags="--moved", seeds=[])
        assert lab.kv(i, "get key0")[0] == lab.kv(i, "get key1")[0] == 1
        done = lab.call(f"submit --type kv.get --to {lab.at(i)}", "".join(f"key{n}\n" for n in range(2, 100)))
        assert done.stdout.count(f'"ok {"v" * 1000}"') == 98, done.stderr
        lab.stop(i)


def case_saved_failure_of_5d8b98a2(lab):
    if skipped := subprocess.run([TESTS / "with_ptrace", lab.program, "true"]).returncode:
        sys.exit(skipped)
    unpack("keys-and-failure")
    (result,) = json.loads(lab.call("run found/saved.yaml --json").stdout)["results"]
    assert {one["invariant"] for one in result["violations"]} == {"lost-broadcast"}


def case_stores_that_were_set_aside(lab):
    unpack("set-aside")
    lab.start(*ALL, flags="--config node.yaml --moved")
    has_all(lab)
    # What was taken up once is not taken up after a later loss.
    lab.stop(1)
    shell("rm n1/store.db")
    lab.start(1, flags="--config node.yaml --moved")
    lab.put(1, "recovered")
    assert lab.log(1).count("goes on with its state") == 1


def case_migration_killed_at_each_write(lab, release="b5195b8f"):
    def state():
        lab.prefixes = {}
        lab.start(1, flags="--config node.yaml --moved")
        until(lambda: "role" in lab.status(1))
        status = lab.status(1)
        events = lab.events(1, status["history_first"])
        found = [status[key] for key in ("log", "epoch", "role", "dispatch", "store")], events
        lab.stop(1)
        shell("rm -r n1")
        unpack(release)
        return found

    unpack(release)
    whole = state()
    (log, _, role, dispatch, _), events = whole
    expected = json.loads(text("expected.json"))
    assert role != "recovering" and dispatch == expected["dispatch"]
    assert log["last"] >= max(map(int, expected["events"]))
    assert events and all(expected["events"][str(seq)] == payload for seq, payload in events.items())
    for call in "pwrite64", "fsync", "fdatasync", "rename":
        for nth in itertools.count(1):
            lab.prefixes[1] = ["strace", "-Df", "-o", os.devnull, "-e", f"inject={call}:signal=KILL:when={nth}"]
            lab.start(1, flags="--config node.yaml --moved")
            until(lambda: lab.nodes[1].poll() or "role" in lab.status(1))
            code = lab.nodes[1].poll()
            lab.stop(1)
            assert code in (None, -9) and state() == whole, (call, nth)
            if code is None:
                break
        assert nth > 1, call


def case_migration_of_54085717_killed_at_each_write(lab):
    case_migration_killed_at_each_write(lab, "54085717")


def case_recordings_and_shards(lab):
    for release in "b5195b8f", "c8f2b2e2", "54085717", "5d8b98a2", "d8e60bbd", "4b6fe981", "09a3878d":
        unpack(release)
        done = lab.call("replay recordings --json")
        assert done.returncode == 0, done
        assert len(json.loads(done.stdout)["lives"]) == 4
        said = lab.call("replay recordings").stdout
        assert "not compared" in said  # a snapshot now tells where each epoch begins
        assert "all equal" in said or release not in ("4b6fe981", "09a3878d")  # earlier followers sent no probes
        assert "crash: n2" in text("recordings/replay.yaml")
        assert json.loads(lab.call("run recordings/replay.yaml --json").stdout)["results"][0]["delivered"] >= 120
        assert json.loads(lab.call("fuzz --merge shards --json").stdout)["runs"] == 6
        shell(f"rm -r recordings && cp -r shards {release}")
    shell("cp b5195b8f/shard-0001-* shards")
    assert "another version" in lab.call("fuzz --merge shards").stderr


def rolling_upgrade(lab, before_each, standby=None):
    done = threading.Event()

    def client(i):
        acknowledged = []
        for n in itertools.takewhile(lambda _: not done.wait(0.001), itertools.count()):
            if seq := lab.offer(i, f"{i}.{n}"):
                acknowledged.append((seq, f"{i}.{n}"))
        return acknowledged

    lab.configure("group: {snapshot_every: 300}")
    lab.found(program=lab.release)
    leader = "n2" if standby == 3 else "n3"
    if standby:
        lab.stop(standby, gently=True)
        lab.start(standby, flags="--standby", program=lab.release)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        clients = [pool.submit(client, i) for i in ALL]
        try:
            for i in 1, 3, 2:  # an old node leads a new one, and a new one an old one
                time.sleep(3)
                before_each(i)
                lab.stop(i, gently=True)
                time.sleep(2)
                lab.start(i, flags="--standby" * (i == standby))
                until(lambda i=i: lab.is_healthy(i))
                until(lambda: all(lab.offer(j, "mixed") and lab.status(j)["leader"] == leader for j in ALL))
            lab.group_id()
        finally:
            done.set()
    acknowledged = [one for future in clients for one in future.result()]
    last = lab.put(1, "last")
    until(lambda: all(last in lab.events(i) for i in ALL) and lab.events(1) == lab.events(2) == lab.events(3))
    order = lab.events(1)
    assert len(acknowledged) > 300 and all(order[seq] == payload for seq, payload in acknowledged)
    assert lab.kv(1, "put late z")[0] == 0
    assert all(lab.kv(i, "get late") == (0, "z\n") for i in ALL)
    assert not any("lost its memory" in lab.log(i) for i in ALL)
    print(f"  {len(acknowledged)} acknowledged events are at all three, in one order")


def case_rolling_upgrade_from_4b6fe981(lab):
    """Old and new members know a copy of an event that one of the others has accepted. n3 is on standby."""
    def copies_come_to_all(step):
        copy = numbered(f"client{step}", f"once{step}") | {"since": lab.status(step)["delivered"]}
        assert all(next(send(lab, i, copy))["type"] == "ACK" for i in (step, *ALL))

    rolling_upgrade(lab, copies_come_to_all, standby=3)
    assert [one for one in lab.events(1).values() if one.startswith("once")] == ["once1", "once3", "once2"]


def case_rolling_upgrade_from_09a3878d(lab):
    """Old and new commands repeat each other's events, and keys come and go in the mixed group."""
    def both_clients_submit(step):
        for i, program in itertools.product(ALL, (lab.release, lab.program)):
            words = [program, "submit", "--to", lab.at(i), "--client", f"client{step}"]
            subprocess.run(words, input=f"once{step}\n", text=True, check=True, stdout=subprocess.DEVNULL)
        assert lab.kv(step, f"put key{step} value")[0] == lab.kv(1, f"delete key{step}")[0] == 0

    rolling_upgrade(lab, both_clients_submit)
    assert [one for one in lab.events(1).values() if one.startswith("once")] == ["once1", "once3", "once2"]
    assert all(lab.kv(i, f"get key{j}")[0] == 1 for i in ALL for j in ALL)


def case_rolling_upgrade_from_d6c20c4c(lab):
    """Old and new commands go on with each other's imports, and a chain of each runs through the whole upgrade."""
    chains = {}

    def both_clients_submit(step):
        for name, program in ("old", lab.release), ("new", lab.program):
            if name not in chains:
                words = [program, "submit", "--chain", "--to", ",".join(map(lab.at, ALL))]
                chains[name] = subprocess.Popen(words, text=True, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL)
                lab.children.append(chains[name])
            print(*(f"{name} {step}.{n}" for n in range(100)), sep="\n", file=chains[name].stdin, flush=True)
            imported.append(f"import {name} {step}")
            words = [program, "submit", "--to", lab.at(step), "--client", "import"]
            subprocess.run(words, input="\n".join(imported), text=True, check=True, stdout=subprocess.DEVNULL)

    imported = []
    rolling_upgrade(lab, both_clients_submit)
    for chain in chains.values():
        chain.stdin.close()
        assert chain.wait(60) == 0
    order = list(lab.events(1).values())
    assert [one for one in order if one.startswith("import")] == imported
    for name in chains:
        lines = [f"{name} {step}.{n}" for step in (1, 3, 2) for n in range(100)]
        assert [one for one in order if one.startswith(name)] == lines


def case_rolling_upgrade_with_give_back(lab):
    """A release has the digest of 10 s for the default, which is 45 s."""
    for old, new in ("", ""), ("", "--give-back 45s"), ("--give-back 45s", ""), ("--give-back 10s", "--give-back 10s"):
        lab.found(flags=old, program=lab.release)
        for i in 1, 3:
            lab.stop(i, gently=True)
            lab.start(i, flags=new)
            until(lambda: all(lab.offer(j, "mixed") for j in ALL))
        assert "the group can serve" in lab.call(f"status {lab.at(2)}").stdout
        assert not any("settings differ" in lab.log(i) for i in ALL)
        lab.stop(*ALL)
        shell("rm -r n1 n2 n3")


def mixed_group_changes_members(lab, leaders, followers, wire):
    """The leader is of one release, and the members that ask it for a change are of the other."""
    flags = f"--wire {wire}"
    lab.start(1, 2, flags=f"--expect 3 {flags}", program=followers)
    lab.start(3, flags=f"--expect 3 {flags}", program=leaders)
    until(lambda: lab.leader() == "n3")
    lab.put(1, "before")
    lab.start(4, flags=flags, program=leaders)
    lab.voters_are(1, 2, 3, 4)
    lab.remove(2, 1)
    lab.voters_are(1, 3, 4)
    lab.nodes[2].wait(30)
    lab.start(2, flags=flags, program=followers)
    lab.voters_are(1, 2, 3, 4)
    lab.remove(3, 1)
    lab.voters_are(1, 2, 4)
    lab.stop(1, 2, 4)
    lab.start(1, 2, flags=flags, program=followers)
    lab.start(4, flags=flags, program=leaders)
    seq = lab.put(1, "after")
    until(lambda: all(lab.events(i).get(seq) == "after" and "before" in lab.events(i).values() for i in (1, 2, 4)))


def case_rolling_upgrade_of_the_leader_first(lab):
    mixed_group_changes_members(lab, lab.program, lab.release, "binary")


def case_rolling_upgrade_of_the_leader_last(lab):
    mixed_group_changes_members(lab, lab.release, lab.program, "binary")


def case_rolling_upgrade_of_the_leader_first_with_json(lab):
    mixed_group_changes_members(lab, lab.program, lab.release, "json")


def case_rolling_upgrade_of_the_leader_last_with_json(lab):
    mixed_group_changes_members(lab, lab.release, lab.program, "json")


def case_rolling_upgrade_by_new_disks(lab):
    """Each release takes a snapshot and the history from the other, and passes on the names of clients in it."""
    def replace(i, program):
        lab.stop(i, gently=True)
        shell(f"rm -r n{i}")
        lab.start(i, program=program)
        until(lambda: lab.is_healthy(i) and lab.status(i)["history_complete"])

    lab.configure("group: {snapshot_every: 50}")
    lab.found(program=lab.release)
    lab.submit(1, 500)
    for i in ALL:
        replace(i, lab.program)
    assert next(send(lab, 1, numbered("first", "once")))["type"] == "ACK"
    other_clients(lab, 1)
    events = lab.events(1)
    for program in lab.release, lab.program:
        for i in ALL:
            replace(i, program)
    assert next(send(lab, 1, numbered("first", "once")))["type"] == "REJECT"
    assert len(events) == 1701 and all(lab.events(i) == events for i in ALL)
