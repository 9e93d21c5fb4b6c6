"""Members that come and go, more of them than the group has places."""
import json
import os
import re
import signal

from support.lab import ALL, Load, is_sanitized, shell, until

QUICK = "timing: {heartbeat_interval: 100ms, answer_timeout: 300ms}\n"


def replace(lab, members, old, new):
    """By turns the old member is dead or running when it is removed."""
    members.remove(old)
    if new % 2:
        lab.stop(old)
    lab.remove(old, members[0])
    lab.start(new, seeds=members)
    members.append(new)
    lab.voters_are(*members)
    until(lambda: lab.status(new)["history_complete"])
    lab.stop(old)
    shell(f"rm -r n{old} n{old}.log")


def has_exactly(lab, members, events):
    assert len(events) > 100
    for i in members:
        until(lambda i=i: lab.status(i)["delivered"] >= max(events) and lab.status(i)["history_complete"])
        assert lab.events(i) == events


def case_replacements(lab):
    """n1 stays, to show its memory. REPLACEMENTS=100 makes it the long test."""
    lab.configure(QUICK + "group: {snapshot_every: 1000}")
    lab.found()
    members, memory = list(ALL), []
    rate = 200 if is_sanitized(lab.program) else 1000  # a newcomer must copy the history faster than it grows
    with Load(lab, 2, rate) as load:
        for new in range(4, 4 + int(os.environ.get("REPLACEMENTS", "20"))):
            replace(lab, members, members[1], new)
            memory.append(round(lab.memory_mb(1, "RssAnon"), 1))
    has_exactly(lab, members, load.acknowledged())
    print(f"  {len(load.acknowledged())} events; MB of n1 after each tenth replacement: {memory[9::10]}")
    shown = lab.call(f"status {lab.at(1)}")
    assert set(re.findall(r"\bn\d+|place", shown.stdout)) == {f"n{i}" for i in members} and not shown.stderr


def case_all_places_change_hands(lab, flags=""):
    """With no place to spare, those of founders and leaders are given away too."""
    lab.configure(QUICK + "group: {snapshot_every: 200}")
    lab.flags += flags.split()
    lab.found(flags="--places 3")
    assert lab.kv(1, "put kept yes")[0] == 0
    members = list(ALL)
    with Load(lab, 1, rate=500) as load:
        for new in range(4, 11):
            replace(lab, members, members[0], new)
    has_exactly(lab, members, load.acknowledged())
    assert lab.kv(10, "get kept") == (0, "yes\n")
    assert {one["name"] for one in lab.get(10, "/status.json")[1]["members"]} == {"n8", "n9", "n10"}
    assert "no member named n1" in lab.call(f"remove n1 --to {lab.at(10)}").stderr


def case_volatile_places_change_hands(lab):
    case_all_places_change_hands(lab, "--storage volatile")


def case_predecessor_wakes_up(lab):
    lab.found(flags="--places 3")
    lab.put(3, "before")
    lab.nodes[3].send_signal(signal.SIGSTOP)
    lab.remove(3, 1)
    lab.start(4)
    lab.voters_are(1, 2, 4)
    last = lab.put(4, "after")
    lab.nodes[3].send_signal(signal.SIGCONT)
    assert not lab.offer(3, "never")
    assert lab.nodes[3].wait(40) == 1
    # Its next start is that of a newcomer, which gets another place.
    lab.start(3)
    until(lambda: "places of the group are taken" in lab.log(3))
    lab.remove(2, 1)
    lab.voters_are(1, 3, 4)
    until(lambda: last in lab.events(3))
    assert list(lab.events(3).values()) == ["before", "after"]


def case_predecessor_is_no_quorum(lab):
    """n1 sleeps while n4 takes the place of n3. Then n3 must not make a majority with n1 and n2."""
    lab.found(flags="--places 5")
    lab.start(5, 6)
    lab.voters_are(1, 2, 3, 5, 6)
    lab.stop(1, 3)
    lab.remove(3, 2)
    lab.start(4)
    until(lambda: "n4" in lab.status(2)["voter_names"])
    last = lab.put(4, "precious")
    lab.stop(2, 4, 5, 6)
    lab.start(1, 3)
    until(lambda: "role" in lab.status(1) and "role" in lab.status(3))
    lab.start(2)
    assert lab.nodes[3].wait(40) == 1 and "another member has its place" in lab.log(3)
    assert not lab.offer(2, "needs a third", 3)
    lab.start(4)
    until(lambda: lab.events(1).get(last) == "precious")


def case_removed_member_returns(lab):
    lab.found(flags="--places 4")
    lab.remove(1, 2)
    assert lab.nodes[1].wait(40) == 1
    shell("rm -r n1")
    lab.start(1)
    lab.voters_are(*ALL)
    # Another node under a removed member's name, while a place is still unused.
    lab.remove(1, 2)
    lab.start(7, flags="--name n1")
    until(lambda: lab.status(7).get("role") == "follower")
    until(lambda: [peer["id"] for peer in lab.status(3)["peers"]] == ["7", "2", "3"])


def case_removed_member_returns_to_another_place(lab):
    lab.found(flags="--places 3")
    lab.remove(1, 3)
    assert lab.nodes[1].wait(40) == 1
    lab.start(4, 5)  # they compete for one place
    (winner,) = until(lambda: {"n4", "n5"} & set(lab.status(3)["voter_names"]))
    lab.stop(9 - int(winner[1]))
    lab.remove(2, 3)
    lab.start(1)
    lab.voters_are(1, 3, int(winner[1]))
    assert lab.put(1, "back") in lab.events(1)


def case_status_shows_other_settings(lab):
    lab.found()
    lab.stop(1)
    lab.start(1, flags="--dispatch off")
    until(lambda: "n3: ignores n1, whose settings differ: dispatch" in lab.call(f"status {lab.at(3)}").stdout)
    lab.stop(1)
    lab.start(1)
    lab.put(1, "again")
    until(lambda: "other_settings" not in json.dumps(lab.status(3)))
