#!/usr/bin/env python3
"""What a new user reads: stories, verdicts, expectations on elections and detectors, and errors.

usage: tests/tools/answers.py BELLWETHER
"""

import json
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

PROGRAM = str(pathlib.Path(sys.argv.pop(1)).resolve())
ROOT = pathlib.Path(__file__).resolve().parents[2]
CRASH = "faults: [{at: 10s, crash: n3, for: 5s}]\n"
SPLIT = "group: {quorum: none}\nfaults: [{at: 10s, isolate: n3, for: 20s}]\n"
EVENTS = "workload: [{event: a, from: n1, at: 3s}, {event: b, from: n2, at: 12s}]\n"


def bellwether(*arguments, text=""):
    return subprocess.run([PROGRAM, *arguments], input=text, text=True, capture_output=True, check=False)


def scenario(rest, nodes=3):
    return f"version: 1\nduration: 40s\nnodes: {nodes}\n{rest}\n"


def answer(rest, *flags, command="run", nodes=3):
    done = bellwether(command, "-", *flags, text=scenario(rest, nodes))
    return done.stderr + done.stdout


def status(rest, expectation):
    done = bellwether("run", "-", "--json", text=scenario(f"{rest}\nexpect: {{{expectation}}}"))
    rules = json.loads(done.stdout)["results"][0]["rules"]
    return next(rule["status"] for rule in rules if rule["name"] == "expect " + expectation.split(":")[0])


class Stories(unittest.TestCase):
    def test_the_first_answer_is_short_and_details_have_the_rest(self):
        file = str(ROOT / "scenarios/leader-crash.yaml")
        short = bellwether("run", file).stdout
        self.assertLessEqual(len(short.splitlines()), 31)
        self.assertNotRegex(short, "judged|exempt|death")
        self.assertRegex(
            bellwether("run", file, "--details").stdout, r"progress judged +\d+% of the run; exempt: election"
        )

    def test_untested_rules_are_named(self):
        self.assertRegex(answer(""), "not tested: .*causal")
        self.assertRegex(answer("", "--set", "duration=16s"), "barely tested: .*bully")
        many = answer("", "--set", "duration=16s", "--seeds", "1..2")
        self.assertIn("barely tested: bully; settling lasts until 15s; needs `duration: 20s` (2 runs)", many)

    def test_faults_suspicions_and_reasons(self):
        for fault, *lines in [
            ("link: {from: n2, to: all, loss: 30%}", "links from n2: 30% loss", "end of 30% loss"),
            ("link: {from: lowest, to: leader, latency: 1ms..9ms}", "link from n1 to n3: 1ms..9ms latency"),
            ("disk: {node: n3, fault: slow, latency: 1s}", "a sync takes 1s"),
            ("link: {from: n3, to: all, both: true, latency: 700ms}", "links of n3: ", "it is slow, so n2 takes over"),
            ("crash: n3", "n1 and n2 suspect n3: the connection broke", "n3 is higher and takes over"),
            ("power_off: n3", "n1 and n2 suspect n3 at φ 8.0"),
            ("isolate: n3", "n3 suspects n1 and n2 at φ 8.0", "it hears no quorum", "n1 and n2 trust n3 again"),
            ("cut: {from: n3, to: all}", "no quorum hears it"),
        ]:
            text = answer(f"workload: [{{submit: 5/s}}]\nfaults: [{{at: 10s, {fault}, for: 10s}}]")
            for line in lines:
                self.assertIn(line, text)
        self.assertIn(
            "suspect n3 after 3s of silence", answer("timing: {detector: fixed}\nfaults: [{at: 9s, pause: n3}]")
        )

    def test_named_events(self):
        self.assertRegex(answer(EVENTS), r"n2 submits b \(n2:1\)\n.*b is delivered as #3, first at n3")

    def test_a_wait_that_does_not_count_is_told(self):
        text = answer(EVENTS + "faults: [{at: 11s, isolate: n2, for: 6s}]\nexpect: {acked_within: 3s}")
        self.assertRegex(text, r"with that time, n2:1 waited [5-7]\.")

    def test_struck_nodes_have_a_lane(self):
        rest = ", ".join(f"n{i}" for i in range(1, 21) if i != 19)
        for fault in "isolate: n19", "link: {from: all, to: n19, loss: 5%}", f"partition: [[{rest}], [n19]]":
            self.assertRegex(answer(f"faults: [{{at: 10s, {fault}, for: 1s}}]", nodes=20), r"\n  n19 ")

    def test_two_leaders_are_told_unless_it_is_a_handover(self):
        told = r"n3 and n2 both led for 1[78]\.\d+ s, from 12\."
        self.assertRegex(answer(SPLIT), rf"(?s) s  {told}.*\n  two leaders +{told}")
        self.assertRegex(answer(SPLIT, "--seeds", "1..2"), r"two leaders for at most 1[78]\.")
        for fault in "pause: n3", "disk: {node: n3, fault: hang}":
            text = answer(f"workload: [{{submit: 5/s}}]\nfaults: [{{at: 10s, {fault}, for: 20s}}]")
            self.assertIn("n2 leads epoch 2", text)
            self.assertNotIn("both led", text)

    def test_a_violation_is_told_once(self):
        text = answer("group: {quorum: none}\nfaults: [{at: 0s, isolate: n3}]")
        self.assertEqual(text.count("epoch 1 is led by"), 1)

    def test_fuzz_counts_records_only_on_demand(self):
        self.assertNotRegex(bellwether("fuzz", "--runs", "2").stdout, "records|feature|halted")
        self.assertIn("records: ", bellwether("fuzz", "--runs", "2", "--details").stdout)


class WorstOutcomes(unittest.TestCase):
    LOAD = "workload: [{submit: 10/s}]\n"
    STALE = LOAD + "faults: [{at: 5s, crash: n1}, {at: 15s, crash: n2}, {at: 20s, restart: n1}]\n"

    def test_lost_events_are_counted_in_place_of_further_violations(self):
        text = answer(self.STALE + "group: {quorum: none}", nodes=2)
        self.assertRegex(text, r"acknowledged, (99|100|101) of them lost")
        self.assertNotIn("more violation", text)
        text = answer(self.STALE + "group: {quorum: none}", "--seeds", "1..2", nodes=2)
        self.assertRegex(text, r"\d+ acknowledged events lost")
        text = answer(self.STALE + "matrix: {group.quorum: [none, majority]}", nodes=2)
        self.assertRegex(text, r"\n +lost +\d\d+ +0\n")

    def test_what_lasts_to_the_end_has_no_upper_bound(self):
        for flags in ((), ("--seeds", "1..2")):
            text = answer(self.LOAD + "faults: [{at: 10s, crash: [n1, n2]}]", *flags)
            self.assertRegex(text, r"nobody served from \d+\.\d+ s to the end")
            self.assertNotIn("at most", text)
        text = answer("faults: [{at: 39s, pause: leader}]", "--seeds", "1..2")
        self.assertIn("without a leader from 39.000 s to the end", text)
        self.assertNotIn("at most", text)


class AskedTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.folder / "mine.yaml"

    def fuzz(self, rest, *flags, code=1):
        self.file.write_text(scenario(rest))
        done = bellwether("fuzz", self.file, "--runs", "2", "--json", "--out", self.folder / "out", *flags)
        self.assertEqual(done.returncode, code, done.stderr + done.stdout)
        return json.loads(done.stdout)

    def test_fuzz_begins_with_the_file_as_written(self):
        report = self.fuzz("seed: 77\nexpect: {final_leader: n1}", "--seed", "2000")
        (failure,) = report["failures"]
        (run,) = failure["first"]
        self.assertEqual((failure["signature"], run["seed"], run["as_written"]), ("expect final_leader", 77, True))
        self.assertEqual((report["runs"], report["as_written"], report["failed"]), (2, 1, 1))
        self.assertIn("1-minimal", run["size"])
        for arguments in run["repeat"].split()[1:], ["run", run["file"]]:
            self.assertIn("✗ final_leader", bellwether(*arguments).stdout)

    def test_the_file_as_written_passes_and_fails_as_in_run(self):
        self.fuzz("group: {quorum: none}\nfaults: [{at: 0s, isolate: n3}]\nexpect: {violations: [epoch_leader], "
                  "invariants: [epoch_leader]}", code=0)
        for rest, rule in ("expect: {violations: [epoch_leader]}", "violations"), (
            "faults: [{at: 1s, restart: crashed}]", "faults"
        ):
            self.assertEqual([one["signature"] for one in self.fuzz(rest)["failures"]], ["expect " + rule])

    def test_shards_divide_the_variants(self):
        rest = "expect: {final_leader: n3}\nmatrix: {nodes: [3, 4, 5]}"
        whole = self.fuzz(rest, "--keep", "5", "--no-shrink")
        self.assertEqual([run["set"] for run in whole["failures"][0]["first"]], [["nodes=4"], ["nodes=5"]])
        for file in (self.folder / "out").iterdir():
            file.unlink()
        for shard, code in ("1/4", 0), ("2/4", 1), ("3/4", 1), ("4/4", 0):
            self.fuzz(rest, "--keep", "5", "--no-shrink", "--shard", shard, code=code)
        self.assertEqual(json.loads(bellwether("fuzz", "--merge", self.folder / "out", "--json").stdout), whole)

    def test_a_variation_is_repeated_although_the_file_fails_first(self):
        rest = SPLIT + "expect: {two_leaders_at_most: 1s}"
        drawn = self.fuzz(rest, "--keep", "2", "--no-shrink")["failures"][0]["first"][1]
        done = bellwether(*drawn["repeat"].split()[1:], "--first", "--no-shrink", "--out", self.folder / "again")
        self.assertIn(f"    seed {drawn['seed']} at 40.000 s: {drawn['detail']}", done.stdout)

    def test_the_seeds_of_a_saved_failure_include_its_own(self):
        for comment, own, seeds in ("Fails by fifo", 9, [3, 4, 9]), ("Fails by fifo", 1, [1, 3, 4]), (
            "Fails by fifo", 4, [3, 4]
        ), ("Mine", 9, [3, 4]), ("Fails by design", 9, [3, 4]):
            self.file.write_text(f"# {comment}: y\n" + scenario(f"seed: {own}"))
            done = bellwether("run", self.file, ROOT / "scenarios/leader-crash.yaml", "--seeds", "3..4", "--json")
            self.assertEqual([run["seed"] for run in json.loads(done.stdout)["results"]], [*seeds, 3, 4])
            self.assertIn(f"{len(seeds)} passed", bellwether("run", self.file, "--seeds", "3..4").stdout)


class Expectations(unittest.TestCase):
    def test_each_holds_at_its_bound_and_fails_beyond(self):
        silent = "faults: [{at: 10s, %s, for: 5s}]"
        for rest, holds, fails in [
            (CRASH, "leader_changes: 2", "leader_changes: 1"),
            (SPLIT, "two_leaders_at_most: 19s", "two_leaders_at_most: 17s"),
            *[
                (silent % fault, "suspected_within: 2.5s", "suspected_within: 2s")
                for fault in ("power_off: n1", "pause: n1", "isolate: n1", "link: {from: n1, to: n2, loss: 100%}")
            ],
            (silent % "link: {from: n1, to: all, loss: 99.99%}", "false_suspicions: 2", "false_suspicions: 1"),
            ("network: {loss: 0%}", "sent_at_most: {ELECTION: 3, NACK: 0}", "sent_at_most: {ELECTION: 2}"),
            (EVENTS + "faults: [{at: 10s, isolate: n1}]", "delivered: [a]", "delivered: [a, b]"),
            (EVENTS + "faults: [{at: 10s, crash: n2}]", "delivered: [a]", "delivered: [b]"),
        ]:
            self.assertEqual((status(rest, holds), status(rest, fails)), ("held", "failed"), rest)

    def test_a_silence_that_nobody_suspects_fails_and_none_tests_nothing(self):
        patient = "timing: {phi_acceptable_pause: 60s}\nfaults: [{at: 10s, power_off: n1}]"
        self.assertEqual(status(patient, "suspected_within: 5s"), "failed")
        self.assertEqual(status("", "suspected_within: 5s"), "not tested")

    def test_explain_has_the_evidence(self):
        for rest, evidence in [
            (CRASH + "expect: {leader_changes: 0}", "n2 leads epoch 2.*<-- evidence"),
            (CRASH + "expect: {at_most: {leader: 1}}", "(?s)leader_changes.*n1 accepts n2 as leader"),
            ("expect: {sent_at_most: {ELECTION: 1}}", "n1 sends ELECTION"),
            (
                EVENTS + "faults: [{at: 10s, isolate: n1}]\nexpect: {delivered: [b]}",
                "(?s)n1 is isolated.*n3 delivers b",
            ),
        ]:
            self.assertRegex(answer(rest, command="explain"), evidence)

    def test_a_shrunk_file_fails_the_same_expectation(self):
        lost = "messages: [{from: n2, to: n3, type: SUBMIT, nth: all, drop: true}]\n"
        for rest, key in [
            (EVENTS + lost + "expect: {invariants: [no_gap], delivered: [a, b]}", "delivered"),
            (CRASH + "expect: {sent_at_most: {CLAIM: 3}}", "sent_at_most"),
            (SPLIT + "expect: {two_leaders_at_most: 2s}", "two_leaders_at_most"),
        ]:
            with tempfile.TemporaryDirectory() as folder:
                answer(rest, "-o", folder + "/small.yaml", command="shrink")
                self.assertIn(f"✗ {key}: ", bellwether("run", folder + "/small.yaml").stdout)

    def test_a_missed_fault_can_be_tolerated(self):
        missed = "faults: [{at: 1ms, crash: leader}]\n"
        self.assertIn("✗ faults", answer(missed))
        self.assertIn("✓ passed", answer(missed + "expect: {tolerated: [missed-fault]}"))

    def test_nth_all(self):
        def received(*items):
            fates = ", ".join(f"{{from: n1, to: n2, type: HEARTBEAT, {item}}}" for item in items)
            done = bellwether("run", "-", "--trace", "-", text=scenario(f"network: {{loss: 0%}}\nmessages: [{fates}]"))
            wanted = {"kind": "recv", "from": "n1", "node": "n2", "type": "HEARTBEAT"}.items()
            return sum(wanted <= json.loads(line).items() for line in done.stdout.splitlines()), "`nth`" in done.stderr

        self.assertEqual(received("nth: all, drop: true"), (0, False))
        self.assertEqual(received("nth: all, drop: true", "nth: 3, at: 5s"), (1, False))
        self.assertEqual(received("drop: true"), (received()[0] - 1, True))


class Errors(unittest.TestCase):
    def test_a_wrong_key_gets_the_right_ones_and_an_example(self):
        for rest, key in [
            ("timing: {phi: 8}", "fixed_timeout"),
            ("expect: {zebra: 1}", "false_suspicions"),
            ("faults: [{at: 1s, kill: n1}]", "power_off"),
            ("faults: [{at: 1s, link: {los: 1%}}]", "reorder"),
        ]:
            self.assertRegex(answer(rest), f"(?s){key}.*  example  {rest.split(':')[0]}")

    def test_all_examples_are_valid(self):
        examples = re.findall(r'^ +\{"[a-z_.]+", "(.*)"\},', (ROOT / "sim/scenario/key_help.cpp").read_text(), re.M)
        examples += re.findall(r"```yaml\n(?!#)(.*?)```", (ROOT / "tools/docs/scenarios.md").read_text(), re.S)
        self.assertGreater(len(examples), 25)
        for example in examples:
            head = {"nodes": "", "steps": "nodes: 3", "observe": "nodes: 3\nserver: sleep 9"}.get(
                example.split(":")[0], "nodes: 5"
            )
            done = bellwether("validate", "-", text=f"version: 1\n{head}\n{example}")
            self.assertEqual(done.returncode, 0, done.stderr)

    def test_pasted_text(self):
        for rest in "seed:\u00a07", "seed:\u00a07\nname: a", "timing:\n\u00a0\u00a0retransmit: 1s", "seed\u00a0: 7":
            self.assertIn("no-break space", answer(rest))
        self.assertIn("Markdown fence", bellwether("run", "-", text=f"```yaml\n{scenario('')}```\n").stderr)

    def test_a_fence_in_quotes_is_text(self):
        self.assertIn("fine", answer('description: "see\n```\nx\n```\n"', command="validate"))

    def test_a_row_of_totals(self):
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "a.csv")
            answer("", "--seeds", "1..2", "--csv", str(file))
            rows = file.read_text()
            file.write_text(rows + "Total" + "," * rows.splitlines()[0].count(",") + "2\n")
            self.assertIn("row of totals", bellwether("compare", str(file), str(file)).stderr)


unittest.main()
