"""After the end of a run, clients go on asking until it is known whether each node serves each type of request."""
import json
import shutil
import sys
from pathlib import Path

from judge_test import status
from lab import Lab

# The nodes keep their data in lin-kv, so they are right under any fault. `%s` may replace the answer.
NODE = """
import json, sys, time
began, waiting, count = time.monotonic(), {}, 0
REFUSAL = {"type": "error", "code": 11}
def send(to, /, **body):
    print(json.dumps({"src": me, "dest": to, "body": body}), flush=True)
def reply(message, answer):
    body = message["body"]
    send(message["src"], **{"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]} | answer)
for message in map(json.loads, sys.stdin):
    me, body, age, count = message["dest"], message["body"], time.monotonic() - began, count + 1
    kind = body["type"]
    if kind in ("init", "topology"):
        reply(message, {})
    elif message["src"] == "lin-kv":
        reply(waiting.pop(body["in_reply_to"]), {key: body[key] for key in body if key != "in_reply_to"})
    elif (answer := %s) == "serve":
        waiting[count] = message
        send("lin-kv", **body | {"msg_id": count})
    elif answer is not None:
        reply(message, answer)
"""
# One node with a set. `%s` is the answer to a read; an add repairs `whole`.
SET = """
import json, sys, time
began, items, whole = time.monotonic(), [], True
for message in map(json.loads, sys.stdin):
    body, age = message["body"], time.monotonic() - began
    if body["type"] == "add":
        items.append(body["element"])
        whole = age > 12
    answer = %s if body["type"] == "read" else {}
    if answer is not None:
        answer = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]} | answer
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": answer}), flush=True)
"""
CUT = [{"at": "5s", "isolate": "n1", "for": "3s"}]


class Nodes(Lab):
    def file(self, answer, source=NODE, test="lin-kv", stop="8s", **keys):
        (self.directory / "node.py").write_text(source % answer)
        keys = {"nodes": 3, "duration": "12s", "faults": CUT} | keys
        return self.write(server=None, program=f"{sys.executable} -S node.py",
                          workload=[{"test": test, "rate": "20/s"} | ({"stop": stop} if stop else {})], **keys)


class Overtime(Nodes):
    def fails(self, text, *file, **keys):
        run = self.replay(self.file(*file, **keys), code=1)
        self.assertEqual(run.violated, {"no-recovery"})
        self.assertRegex(run.result["violations"][0]["detail"], text)
        return run

    def holds(self, *file, **keys):
        run = self.replay(self.file(*file, **keys))
        self.assertEqual(status(run, "no-recovery"), "held")
        return run

    def test_a_group_that_stops_for_good_fails(self):
        for answer in "None", "REFUSAL":
            run = self.fails('no ".*" succeeded after [45]', f'"serve" if age < 5 else {answer}')
            self.assertGreater(max(one["at"] for one in run.records if one["kind"] == "request"), 30e9)

    def test_one_type_that_stops_fails(self):
        self.fails('no "write" succeeded', 'REFUSAL if age > 5 and kind == "write" else "serve"')

    def test_one_silent_node_fails(self):
        self.fails("n2 answered no", 'None if me == "n2" and age > 5 else "serve"')
        self.fails("n2 answered no", 'None if me == "n2" else "serve"')
        self.fails('n2 answered no "cas"', 'None if me == "n2" and kind == "cas" else "serve"')
        self.fails("n2 answered no", '{"type": "error", "code": 0} if me == "n2" and age > 5 else "serve"')

    def test_all_nodes_but_one_are_silent(self):
        self.fails("answered no", 'None if me != "n1" and age > 5 else "serve"')

    def test_a_follower_refuses_while_another_is_silent(self):
        self.fails("n3 answered no", '"serve" if me == "n1" else REFUSAL if me == "n2" or age < 5 else None')

    def test_followers_may_refuse_or_ignore_their_clients(self):
        for answer in "REFUSAL", "None":
            run = self.holds(f'"serve" if me == ("n1" if age < 5 else "n2") else {answer}')
            self.assertEqual(run.result["notes"], [])

    def test_a_search_does_not_blame_followers_that_refuse(self):
        file = self.file('"serve" if me == "n3" else REFUSAL', nodes=5)
        self.call("fuzz", file, "--runs", 40, "--no-shrink", "-j", 1)

    def test_rivals_that_abort_each_other_are_not_blamed(self):
        for source in "tests/planted/paxos.py", "scenarios/programs/node.py":
            shutil.copy(Path(__file__).resolve().parents[2] / source, self.directory)
        self.call("fuzz", "--program", f"{sys.executable} -S paxos.py", "-w", "lin-kv", "--crashes", "--runs", 3,
                  "--no-shrink")

    def test_a_slow_recovery_passes(self):
        run = self.holds('None if 5 < age < 22 else "serve"')
        self.assertTrue(22e9 < run.records[-2]["at"] < 27e9)

    def test_a_quick_recovery_takes_little_overtime(self):
        self.assertLess(self.holds('"serve"').records[-2]["at"], 12.1e9)

    def test_a_load_that_has_shown_the_recovery_is_only_read_back(self):
        run = self.holds('"serve"', faults=[{"at": "1s", "isolate": "n1", "for": "1s"}])
        late = [one for one in run.records if one["kind"] == "request" and one["at"] > 8e9]
        self.assertTrue(late and all('"read"' in json.dumps(one).replace("\\", "") for one in late), late)

    def test_a_fault_that_outlasts_the_run_is_waited_for_and_no_other_begins(self):
        faults = [{"every": "5s", "isolate": "n1", "for": "4s"}]
        self.fails("succeeded after", '"serve" if age < 9 else None', faults=faults)
        run = self.holds('"serve"', faults=faults)
        self.assertEqual([one["at"] for one in run.records if one["kind"] == "fault"], [5e9, 10e9])

    def test_a_bad_network_excuses_no_stop(self):
        self.fails("succeeded after", '"serve" if age < 5 else None', network={"loss": "20%"})
        self.holds('"serve"', network={"loss": "20%"})
        lossy = [{"at": "1s", "link": {"loss": "20%"}}]
        self.fails("succeeded after", '"serve" if age < 5 else None', faults=lossy)
        self.holds('"serve"', faults=lossy)

    def test_a_key_that_is_never_answered_again_fails(self):
        self.fails('n2 answered no ".*" of key 0', 'None if (me, body["key"]) == ("n2", 0) and age > 2 else "serve"',
                   stop="20s", duration="22s", faults=None)
        self.holds('None if (me, body["key"]) == ("n2", 0) and 2 < age < 21 else "serve"',
                   stop="20s", duration="22s", faults=None)

    def test_a_late_fault_lengthens_a_load_without_stop(self):
        for faults in [{"at": "27s", "isolate": "n1", "for": "2s"}], [{"every": "3s", "isolate": "n1", "for": "50ms"}]:
            run = self.holds('"serve"', stop=None, duration="30s", faults=faults)
            self.assertTrue(any(27e9 < one["at"] < 29e9 for one in run.records if one["kind"] == "request"))
            self.assertEqual(run.result["notes"], [])

    def test_a_node_that_stays_down_excuses_nothing(self):
        gone = [{"at": "5s", "crash": "n1"}]
        self.fails("stop by design without n1", '"serve" if age < 5 else None', faults=gone)
        self.holds('"serve"', faults=gone)

    def test_a_death_in_overtime_counts(self):
        run = self.replay(self.file('"serve" if age < 9 else sys.exit(3)'), code=1)
        self.assertEqual(run.violated, {"program-ended"})

    def test_expectations_are_judged_before_it(self):
        requests = sum(one["kind"] == "request" and one["at"] < 12e9 for one in self.holds('"serve"').records)
        self.holds('"serve"', expect={"at_most": {"request": requests}})

    def test_a_file_can_expect_the_violation(self):
        self.replay(self.file('"serve" if age < 5 else None', expect={"violations": ["no-recovery"]}))

    def test_a_late_final_read_is_judged_before_any_write(self):
        keys = {"source": SET, "test": "g-set", "nodes": 1, "faults": None}
        self.holds('None if 8 < age < 20 else {"value": items}', **keys)
        run = self.replay(self.file('None if 8 < age < 20 else {"value": items * whole}', **keys), code=1)
        self.assertEqual(run.violated, {"lost-add"})

    def test_maelstrom_test_goes_on_after_its_nemesis(self):
        for answer, code in ('"serve"', 0), ('None if me == "n1" and age > 15 else "serve"', 1):
            self.file(answer)
            text = self.call("maelstrom", "test", "-w", "lin-kv", "--node-count", 3, "--time-limit", 20, "--rate", 20,
                             "--nemesis", "partition", "--bin", sys.executable, "--", "-S", "node.py", code=code)
            self.assertEqual("no-recovery: n1 answered no" in text, code == 1, text)


class Availability(Nodes):
    def verdict(self, code, answer, limit="3s", faults=None):
        text = self.call("run", self.file(answer, expect={"available_within": limit}, faults=faults), code=code)
        self.assertIn("✗ available_within" if code else "✓ available_within", text)
        return text

    def test_each_type_is_limited_at_each_node(self):
        for answer in "None", "REFUSAL":
            text = self.verdict(1, f'{answer} if me == "n2" and kind == "cas" and 3 < age < 11 else "serve"')
            self.assertIn('n2 served no "cas"', text)

    def test_writes_may_be_left_to_a_leader(self):
        self.verdict(0, '"serve" if me == "n1" or kind == "read" else REFUSAL')
        text = self.verdict(1, '"serve" if kind == "read" or (me == "n1" and not 2 < age < 7) else REFUSAL')
        self.assertRegex(text, 'no node served a "(write|cas)"')

    def test_an_outage_is_measured_beyond_the_load(self):
        self.verdict(0, 'REFUSAL if 7 < age < 9 else "serve"')
        self.verdict(1, 'REFUSAL if 7 < age < 11.5 else "serve"')

    def test_overtime_does_not_excuse_a_run_without_a_judged_request(self):
        file = self.file('"serve"', faults=[{"at": "0s", "partition": [["n1"], ["n2"], ["n3"]]}],
                         expect={"available_within": "3s", "overtime": "1m"})
        self.assertIn("✗ available_within: no node of a connected majority was asked", self.call("run", file, code=1))

    def test_it_is_decided_beside_a_node_that_stays_down(self):
        faults = [{"at": "7s", "crash": "n1"}]
        self.verdict(1, '"serve" if age < 7 else None', "10s", faults)
        self.verdict(0, '"serve" if not 7 < age < 14 else None', "10s", faults)
