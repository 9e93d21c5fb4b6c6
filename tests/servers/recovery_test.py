"""`no-recovery` without clients: after the faults, the connected nodes have one leader and the same deliveries."""

import json

from judge_test import status
from lab import Lab

# All nodes beat, and each takes the highest that it hears for the leader. FLAW says how that goes wrong.
ELECTION = """
    import select
    FLAW, PATIENCE = os.environ.get("FLAW"), float(os.environ.get("PATIENCE", 2))
    link = socket.socket(type=socket.SOCK_DGRAM)
    link.bind(("", 7000))
    heard, leader, changes, due = {}, None, 0, 0
    while True:
        if select.select([link], [], [], max(0, due - time.monotonic()))[0]:
            heard[link.recv(9).decode()] = time.monotonic()
            continue
        due = time.monotonic() + 1
        for peer in 1, 2, 3:
            link.sendto(NAME.encode(), (f"10.0.0.{peer}", 7000))
        best = max((one for one, at in heard.items() if at > time.monotonic() - PATIENCE - 1), default=None)
        if FLAW == "flaps" and time.monotonic() % 8 < 4 and best:
            best = "n1"
        is_stuck = {"once": changes > 0, "twice": changes > 1, "n1": changes > 0 and NAME == "n1",
                    "proud": leader == NAME}.get(FLAW)
        if best != leader and len(heard) > 2 and not is_stuck:
            leader, changes = best, changes + 1
            print("the leader is", leader)
    """
NAMES = {"leader": r"the leader is (?<leader>\w+)"}
GONE = [{"at": "5s", "crash": "leader"}]
SPLIT = [{"at": "5s", "isolate": "n3", "for": "8s"}]
BULLY = {"group": {"quorum": "none"}}

# n1 makes an event each second for ever, and tells of it once. A right follower asks for what it lacks.
SEQUENCER = """
    import select
    link = socket.socket(type=socket.SOCK_DGRAM)
    link.bind(("", 7000))
    count, due = 0, time.monotonic() + 1
    while True:
        if select.select([link], [], [], max(0, due - time.monotonic()))[0]:
            text, sender = link.recvfrom(99)
            if NAME == "n1":
                for number in range(int(text) + 1, count + 1):
                    link.sendto(b"%d" % number, sender)
            elif int(text) == count + 1:
                count += 1
                print("got", count, f"e{count}")
            continue
        due = time.monotonic() + 1
        if NAME == "n1":
            count += 1
            print("got", count, f"e{count}")
            for peer in 2, 3:
                link.sendto(b"%d" % count, (f"10.0.0.{peer}", 7000))
        elif "FLAW" not in os.environ:
            link.sendto(b"%d" % count, ("10.0.0.1", 7000))
    """


class Elections(Lab):
    def file(self, flaw=None, faults=GONE, patience=2, **keys):
        keys = {"nodes": 3, "duration": "20s", "observe": NAMES, "faults": faults} | keys
        return self.write(ELECTION, env={"FLAW": flaw or "right", "PATIENCE": str(patience)}, **keys)

    def fails(self, text, *file, **keys):
        run = self.replay(self.file(*file, **keys), code=1)
        self.assertEqual(run.violated, {"no-recovery"})
        self.assertRegex(run.details, text)
        return run

    def holds(self, *file, **keys):
        run = self.replay(self.file(*file, **keys))
        self.assertEqual(status(run, "no-recovery"), "held")
        return run

    def test_sample_of_elections(self):
        run = self.fails("no leader among n1 and n2; n1 names n3; that is still so after 300.000 s", "once")
        self.assertIn("stop by design without n3, write `expect: {tolerated: [no-recovery]}`", run.details)
        self.assertRegex(run.details, r"\n  n2 last printed at .*: the leader is n3")
        self.assertEqual(self.holds().result["virtual_s"], 20)

    def test_each_node_must_name_the_leader(self):
        self.fails("n1 names n3, but n2 leads", "n1")

    def test_without_a_quorum_two_leaders_must_merge(self):
        self.holds(faults=SPLIT, **BULLY)
        self.fails("n2 and n3 both lead", "proud", faults=SPLIT, **BULLY)
        self.assertIn("write `group: {quorum: none}`", self.replay(self.file(faults=SPLIT), code=1).details)

    def test_without_a_quorum_each_side_is_asked(self):
        alone = [{"at": "5s", "isolate": "n1"}]
        self.holds("once", faults=alone)
        self.fails("no leader among n1", "once", faults=alone, **BULLY)
        self.holds(faults=alone, **BULLY)

    def test_a_link_that_loses_everything_stays_cut(self):
        silent = [{"at": "5s", "link": {"from": "n3", "to": "all", "both": True, "loss": "100%"}}]
        self.fails("no leader among n1 and n2", "once", faults=silent)
        self.holds(faults=silent, **BULLY)

    def test_a_leader_that_keeps_changing_fails(self):
        self.fails("keeps changing|names", "flaps", faults=None, **BULLY)

    def test_slow_timers_get_overtime_and_a_note(self):
        run = self.holds(patience=100)
        self.assertTrue(110 < run.result["virtual_s"] < 120)
        self.assertIn("slow recovery", run.result["notes"][0])
        late = self.replay(self.file(patience=100, expect={"leader_within": "30s"}), code=1)
        self.assertEqual(status(late, "expect leader_within"), "failed")
        self.assertLess(late.result["virtual_s"], 36)
        self.fails("after 30.000 s of overtime", patience=100, expect={"overtime": "30s"})

    def test_the_links_lose_nothing_in_overtime(self):
        run = self.holds(patience=30, network={"loss": "1.9%"})
        is_late_loss = lambda one: one["kind"] == "drop" and one["at"] > 21e9 and one["to"] != "n3"  # noqa: E731
        self.assertEqual(list(filter(is_late_loss, run.records)), [])

    def test_a_stop_by_design_takes_one_line(self):
        text = self.call("run", self.file("once", expect={"tolerated": ["no-recovery"]}))
        self.assertIn("no-recovery (the file tolerates it)", text)

    def test_the_picture_leaves_out_a_quiet_overtime(self):
        self.assertRegex(self.call("run", self.file("once"), code=1), r"(?s)╵20s.*the last 290\.\d+ s left out")

    def test_a_run_without_a_majority_does_not_test_it(self):
        run = self.replay(self.file("once", faults=[{"at": "5s", "crash": ["n2", "n3"]}]))
        self.assertEqual(status(run, "no-recovery"), "not tested")

    def test_expected_leaders_ask_every_node(self):
        for key, value in ("final_leader", "n2"), ("leader_at", {"15s": "any"}):
            self.holds(expect={key: value})
            self.assertIn("n1 names n3, but n2 leads", self.call("run", self.file("n1", expect={key: value}), code=1))
        both = self.file("proud", faults=SPLIT, expect={"final_leader": "any"}, **BULLY)
        self.assertIn("✗ final_leader: n2 and n3 both lead", self.call("run", both, code=1))

    def test_a_search_ends_some_runs_with_the_lasting_fault(self):
        search = ["--runs", 12, "--no-shrink", "--out", "found", "--json"]
        failure, = json.loads(self.call("fuzz", self.file("twice", **BULLY), *search, code=1))["failures"]
        self.assertEqual(failure["signature"], "no-recovery")
        self.call("fuzz", self.file(**BULLY), *search)

    def test_a_shrunk_failure_needs_no_comment(self):
        self.call("shrink", self.file("once", **BULLY), "-o", "small.yaml", code=1)
        small = self.directory / "small.yaml"
        digest = self.replay(small, code=1).result["digest"]
        small.write_text("".join(line for line in small.read_text().splitlines(True) if line[0] != "#"))
        self.assertEqual(self.replay(small, code=1).result["digest"], digest)
        self.call("run", small, "--set", "env.FLAW=right", "--set", "env.PATIENCE=100")

    def test_live_waits_a_minute_and_says_so(self):
        text = self.call("live", self.file("once", duration="8s"), code=1)
        self.assertIn("after a minute of overtime, the most that a live run waits", text)


class Scripts(Lab):
    def run_of(self, code, *scripts, **keys):
        nodes = [{"name": f"n{i + 1}", "server": f"sh -c '{script}'"} for i, script in enumerate(scripts)]
        keys = {"observe": {"leader": "I lead", "follower": "I follow"}} | keys
        return self.replay(self.write(server=None, nodes=nodes, **keys), code=code)

    def test_sample_of_calm_elections(self):
        self.assertEqual(status(self.run_of(0, "sleep 99", "echo I lead; sleep 99"), "no-recovery"), "held")

    def test_a_stuck_election_quotes_each_node(self):
        run = self.run_of(1, "echo I wait; sleep 99", "sleep 99")
        self.assertEqual(run.violated, {"no-recovery", "pattern-unmatched"})
        self.assertRegex(run.details, "n1 last printed at .*: I wait\n  n2 has printed nothing")

    def test_a_regular_end_in_overtime_is_no_violation(self):
        self.run_of(0, "sleep 12", "sleep 8; echo I lead; sleep 99")
        self.assertEqual(self.run_of(1, "sleep 12; exit 3", "sleep 8; echo I lead; sleep 99").violated,
                         {"server-ended"})

    def test_an_old_leader_may_be_silent(self):
        epochs = {"leader": r"epoch (?<epoch>\d+)"}
        scripts = "echo epoch 1; sleep 999", "sleep 2; echo epoch 2; sleep 999", "sleep 999"
        self.run_of(0, *scripts, observe=epochs)
        run = self.run_of(1, *scripts, observe=epochs, faults=[{"at": "5s", "crash": "n2"}])
        self.assertIn("n1 has led epoch 1, which epoch 2 has replaced", run.details)

    def test_a_node_with_another_program_need_not_name_the_leader(self):
        tells = "echo the leader is n1; sleep 999"
        self.run_of(0, tells, tells, "sleep 999", observe=NAMES)
        run = self.simulate('NAME == "n3" or print("the leader is n1")', code=1, nodes=3, observe=NAMES)
        self.assertIn("n3 names nobody, but n1 leads", run.details)


class Deliveries(Lab):
    def run_of(self, code, pattern, faults=SPLIT, **keys):
        env = {"FLAW": "asks for nothing"} if code else None
        keys = {"env": env, "faults": faults} | keys
        return self.simulate(SEQUENCER, code, nodes=3, duration="20s", observe={"deliver": pattern}, **keys)

    def test_sample_of_deliveries(self):
        events = r"got (?<seq>\d+) (?<event>\w+)"
        self.assertRegex(self.run_of(1, events).details, r"n3 lacks 1\d of 19 events, the first 'e\d'")
        self.assertLess(self.run_of(0, events).result["virtual_s"], 21)

    def test_texts_are_counted(self):
        self.assertRegex(self.run_of(1, "got .* (?<text>e)").details, r"n3 has delivered \d of the 19 events that n1")
        self.run_of(0, "got .* (?<text>e)")

    def test_an_absent_node_owes_nothing(self):
        run = self.run_of(0, r"got \d+ (?<event>\w+)", [{"at": "5s", "isolate": "n3"}], expect={"delivered": "all"})
        self.assertEqual(status(run, "no-recovery"), "held")

    def test_nodes_that_may_skip_owe_nothing(self):
        self.run_of(0, r"got \d+ (?<event>\w+)", env={"FLAW": "skips"}, expect={"tolerated": ["no_gap"]})
