#!/usr/bin/env python3
"""The figures of runs, counted again from their traces; and what stories tell of `messages` and the causal buffer.

usage: tests/tools/studies.py BELLWETHER
"""

import collections
import csv
import itertools
import json
import math
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
import unittest

PROGRAM = str(pathlib.Path(sys.argv.pop(1)).resolve())
ROOT = pathlib.Path(__file__).resolve().parents[2]
LOAD = "workload: [{submit: 10/s, chain: 3, start: 2s}]\n"
HELD = """workload:
  - {event: question, from: n1, at: 5s}
  - {event: reply, from: n2, at: 5.2s, after: [question]}
  - {submit: 1/s, from: n3}
messages: [{from: n1, to: n3, type: SUBMIT, nth: all, at: 6s}]
"""
RELEASED_COLUMNS = (
    "scenario,file,variant,seed,verdict,failed_by,messages,submitted,acknowledged,ack_p50_ms,ack_p99_ms,ack_max_ms,"
    "failovers,failover_max_ms,false_suspicions,digest,format,set:nodes,"
)


def bellwether(*arguments, text=""):
    return subprocess.run([PROGRAM, *map(str, arguments)], input=text, text=True, capture_output=True, check=False)


def answer(rest, *flags, command="run", nodes=3, duration="40s"):
    done = bellwether(command, "-", *flags, text=f"version: 1\nduration: {duration}\nnodes: {nodes}\n{rest}\n")
    return done.stderr + done.stdout


def of_kind(records, *kinds):
    return [record for record in records if record["kind"] in kinds]


def percentiles(name, times):
    """By the nearest rank, in ms."""
    ranked = sorted(times)
    shares = {"p50": 50, "p99": 99, "max": 100}
    return {
        f"{name}_{part}_ms": ranked[math.ceil(len(ranked) * share / 100) - 1] / 1e6 if ranked else None
        for part, share in shares.items()
    }


def count_messages(records):
    sends = of_kind(records, "send")
    sent = {node["name"]: 0 for node in records[0]["nodes"]}
    for send in sends:
        sent[send["node"]] += send["bytes"]
    types = collections.Counter("messages:" + send["type"] for send in sends)
    stops = {record["node"]: record["at"] for record in of_kind(records, "crash")}
    uptime = sum(stops.get(node, records[-1]["at"]) for node in sent) / 1e9
    totals = {
        "bytes_per_node": statistics.mean(sent.values()),
        "bytes_max_node": max(sent.values()),
        "bytes_per_node_s": sum(sent.values()) / uptime,
    }
    return {"messages": len(sends), **types, **totals}


def count_waits(records):
    """REQUIRES: no node starts late, restarts or gets a snapshot."""
    submitted = {record["event"]: record["at"] for record in of_kind(records, "submit")}
    crashes = {record["node"] for record in of_kind(records, "crash")}
    survivors = {node["name"] for node in records[0]["nodes"]} - crashes
    delivered = collections.defaultdict(dict)
    for record in of_kind(records, "deliver"):
        delivered[record["event"]][record["node"]] = record["at"]
    complete = [event for event in submitted if survivors <= set(delivered[event])]
    by_all = [max(delivered[event].values()) - submitted[event] for event in complete]
    acks = [record["at"] - submitted[record["event"]] for record in of_kind(records, "ack")]
    busy = (of_kind(records, "submit", "ack")[-1]["at"] - min(submitted.values())) / 1e9
    rejected = {record["event"] for record in of_kind(records, "reject")}
    counts = {"acknowledged_per_s": len(acks) / busy, "undelivered": len(set(submitted) - rejected) - len(by_all)}
    return percentiles("ack", acks) | percentiles("delivery", by_all) | counts


def count_clients(records):
    """REQUIRES: the load begins after the first election; no node restarts, gets a snapshot or rejects an event."""
    end = records[-1]["at"]
    crashes = {record["node"]: record["at"] for record in of_kind(records, "crash")}
    acks = {record["event"]: record["at"] for record in of_kind(records, "ack")}
    submits = of_kind(records, "submit")
    waits = [(one["at"], acks.get(one["event"], crashes.get(one["node"], end))) for one in submits]
    refusals = [(one["at"], one["at"]) for one in of_kind(records, "blocked")]
    stalls = []
    for before, after in itertools.pairwise([0, *acks.values(), end]):
        asked = [(begin, until) for begin, until in waits + refusals if until > before and begin <= after]
        if asked:
            last = after if after < end else max(until for _, until in asked)
            stalls.append(last - max(before, min(asked)[0]))
    return {
        "stall_max_ms": max(stalls) / 1e6,
        "wait_max_ms": max(until - begin for begin, until in waits) / 1e6,
        "first_leader_wait_ms": 0,
        "unanswered": len(submits) - len(acks),
        "turned_away": len(refusals),
        "refused": 0,
        "timed_out": None,
        "lost": len(set(acks) - {one["event"] for one in of_kind(records, "deliver") if one["node"] == "n4"}),
    }


def count_holds(records):
    since, waits = {}, []
    for record in of_kind(records, "hold", "release"):
        if record["kind"] == "hold":
            since[record["node"], record["event"]] = record["at"]
        else:
            waits.append(record["at"] - since.pop((record["node"], record["event"])))
    return {"held_events": len(of_kind(records, "hold")), "held_max_ms": percentiles("held", waits)["held_max_ms"]}


def count_failover(records, lost):
    """Of a run whose only fault takes the leader `lost` away for good."""
    fault = of_kind(records, "fault")[0]
    terms = [record["at"] for record in of_kind(records, "role") if record["role"] == "leader"]
    suspicions = of_kind(records, "suspect")
    right = [one["at"] - fault["at"] for one in suspicions if lost in (one["peer"], one["node"])]
    detection = percentiles("detection", right)
    election = {"ELECTION", "ANSWER", "CLAIM", "PROMISE", "REFUSE", "COORDINATOR"}
    later = of_kind(records[records.index(fault) :], "send")
    ends = of_kind(records[records.index(fault) :], "role", "crash", "pause")
    old_term_ends = next(record["at"] for record in ends if record["node"] == lost)
    return {
        "first_election_ms": terms[0] / 1e6,
        "failovers": 1,
        "failover_max_ms": (terms[1] - fault["at"]) / 1e6,
        "leaderless_max_ms": (terms[1] - fault["at"]) / 1e6,
        "leaderless_total_ms": (terms[1] - fault["at"]) / 1e6,
        "leader_changes": len(terms) - 1,
        "two_leaders_max_ms": max(0, old_term_ends - terms[1]) / 1e6,
        "detection_p50_ms": detection["detection_p50_ms"],
        "detection_max_ms": detection["detection_max_ms"],
        "false_suspicions": len(suspicions) - len(right),
        "suspicions_taken_back": 0,
        "election_messages": sum(send["type"] in election for send in later),
        "election_bytes": sum(send["bytes"] for send in later if send["type"] in election),
        **{"election_messages:" + one: sum(send["type"] == one for send in later) for one in election},
    }


class WithFolder(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.trace, self.csv = self.folder / "run.jsonl", self.folder / "run.csv"

    def records(self):
        return [json.loads(line) for line in self.trace.read_text().splitlines()]

    def rows(self):
        return list(csv.DictReader(self.csv.read_text().splitlines()))


class Figures(WithFolder):
    def assert_figures(self, figures, counted):
        for name, value in counted.items():
            with self.subTest(name):
                if value is None:
                    self.assertIsNone(figures[name])
                    continue
                rounding = value / 1000 if name.endswith(("_ms", "_s")) else 0.5
                self.assertAlmostEqual(figures[name], value, delta=rounding)
                self.assertEqual(float(self.rows()[0][name]), figures[name])

    def test_each_figure_is_what_the_trace_gives(self):
        for fault in "crash: n5", "power_off: n5", "pause: n5", "isolate: n5", "partition: [[n1, n2, n3, n4], [n5]]":
            with self.subTest(fault):
                flags = "--json", "--trace", self.trace, "--csv", self.csv
                load = LOAD.replace("}", ", clients: 0}")
                output = answer(load + f"faults: [{{at: 10s, {fault}}}]", *flags, nodes=5)
                figures = json.loads(output[output.index('{"results"') :])["results"][0]["figures"]
                records = self.records()
                counted = count_messages(records) | count_waits(records) | count_holds(records)
                counted |= count_failover(records, "n5") | count_clients(records)
                self.assertEqual(set(figures) - set(counted), {"submitted", "acknowledged"})
                self.assert_figures(figures, counted)

    def test_with_clients_the_figures_are_those_of_their_requests(self):
        for fault in "crash: n5", "pause: n1", "isolate: n5", "terminate: n5":
            with self.subTest(fault):
                flags = "--json", "--trace", self.trace, "--csv", self.csv
                output = answer(LOAD + f"faults: [{{at: 10s, {fault}, for: 8s}}]", *flags, nodes=5)
                figures = json.loads(output[output.index('{"results"') :])["results"][0]["figures"]
                asked = {record["request"]: record["at"] for record in of_kind(self.records(), "request")}
                answers = of_kind(self.records(), "answer")
                waits = [one["at"] - asked[one["request"]] for one in answers if one["type"] == "submit_ok"]
                counts = {"submitted": len(asked), "acknowledged": len(waits), "refused": len(answers) - len(waits)}
                none = {"unanswered": 0, "timed_out": 0, "turned_away": 0}
                self.assert_figures(figures, percentiles("ack", waits) | counts | none)

    def test_only_served_requests_are_acknowledged(self):
        node = self.folder / "node.py"
        node.write_text("""import json, sys
for number, line in enumerate(sys.stdin):
    message = json.loads(line)
    body = {"type": message["body"]["type"] + "_ok", "in_reply_to": message["body"]["msg_id"], "id": number}
    if number == 0:
        del body["id"]
    if number > 10:
        body = {"type": "error", "code": 11, "in_reply_to": body["in_reply_to"]}
    if number != 5:
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
""")
        load = f"program: python3 {node}\nworkload: [{{test: unique-ids, rate: 10/s, stop: 10s}}]"
        answer(load, "--csv", self.csv, "--trace", self.trace, nodes=1)
        row, requests = self.rows()[0], sum(one["at"] < 10e9 for one in of_kind(self.records(), "request")) - 1
        counts = [int(row[name]) for name in ("submitted", "acknowledged", "timed_out", "refused")]
        self.assertEqual(counts, [requests, 9, 1, requests - 10])
        self.assertAlmostEqual(float(row["acknowledged_per_s"]), 0.9, delta=0.1)
        self.assertLess(float(row["ack_max_ms"]), 100)

    def test_a_suspicion_is_taken_back_after_a_pause_but_not_after_a_restart(self):
        for fault, expected in ("pause", 2), ("power_off", 0):
            output = answer(f"faults: [{{at: 10s, {fault}: n1, for: 5s}}]", "--json", "--trace", self.trace)
            of_n1 = [record["kind"] for record in of_kind(self.records(), "suspect", "trust") if record["peer"] == "n1"]
            self.assertEqual(of_n1, ["suspect", "suspect", "trust", "trust"])
            self.assertEqual(json.loads(output)["results"][0]["figures"]["suspicions_taken_back"], expected)

    def test_a_leader_whose_disk_hangs_is_named_as_the_cause_and_its_missing_events_are_counted(self):
        text = answer(LOAD + "faults: [{at: 10s, disk: {node: leader, fault: hang}}]", "--details")
        self.assertRegex(text, r"n2 leads epoch 2, \S+ s after the disk of n3 began to hang")
        self.assertRegex(text, r"not at all nodes by the end [1-9]\d")

    def test_a_link_that_loses_all_is_a_silence(self):
        text = answer("faults: [{at: 10s, link: {from: n1, to: n2, loss: 100%}}]", "--details")
        self.assertRegex(text, r"0 false suspicions; a silent node was suspected after [12]\.")

    def test_a_matrix_has_the_same_means_everywhere(self):
        study = "matrix: {nodes: [3, 8]}\nfaults: [{at: 10s, crash: leader}]"
        self.assertIn("these vary most; --details has", answer(study, "--seeds", "1..4", duration="15s"))
        text = answer(study, "--seeds", "1..4", "--csv", self.csv, "--details", duration="15s")
        self.assertTrue(self.csv.read_text().startswith(RELEASED_COLUMNS))
        self.assertRegex(text, r"failover at most 0\.\d+ s")
        compared = json.loads(bellwether("compare", self.csv, "--json").stdout)["comparisons"][0]["metrics"]
        for name in "detection_p50_ms", "election_messages", "messages:ELECTION", "bytes_per_node":
            means = [statistics.mean(float(row[name]) for row in self.rows() if row["set:nodes"] == n) for n in "38"]
            shown = next(line.split()[1:] for line in text.splitlines() if line.split()[:1] == [name])
            for mean, in_terminal, side in zip(means, shown, "ab", strict=True):
                self.assertAlmostEqual(float(in_terminal), mean, delta=mean / 1000)
                self.assertAlmostEqual(compared[name][side], mean)

    def test_the_shipped_studies_show_what_they_say(self):
        def means(study, name):
            bellwether("run", ROOT / "scenarios/studies" / study, "--seeds", "1..3", "--csv", self.csv)
            values = [float(row[name]) for row in self.rows()]
            return [statistics.mean(values[at : at + 3]) for at in range(0, len(values), 3)]

        detection = means("phi-threshold.yaml", "detection_p50_ms")
        self.assertGreater(detection[-1], 2 * detection[0])
        mistakes = means("phi-threshold.yaml", "false_suspicions")
        self.assertGreater(mistakes[0], 100 * mistakes[-1])
        self.assertEqual(means("election-cost.yaml", "election_messages:ELECTION")[-1], 31 * 30 / 2)

    def test_files_with_other_columns_can_be_joined_and_a_cut_row_is_noticed(self):
        old = RELEASED_COLUMNS.removesuffix(",set:nodes,") + "\nold,old.yaml,,1,pass,,9,0,0,,,,0,,0,00,1\n"
        answer("", "--csv", self.csv)
        new = self.csv.read_text()
        self.assertRegex(bellwether("compare", "-", text=old + new).stdout, r"messages +9\.00 +\d{3}")
        self.assertIn("cut off", bellwether("compare", "-", text=old + new[:-20]).stderr)

    def test_control_characters_do_not_reach_a_csv_file(self):
        self.assertIn("\nred [31m,", answer('name: "red\\e[31m"', "--csv", "-"))


class Quotable(WithFolder):
    PAUSE = (
        "workload: [{submit: 5/s, from: [n1, n2], start: 2s, stop: 14s}]\nfaults: [{at: 8s, pause: leader}]\n"
        "matrix: {timing.heartbeat_interval: [500ms, 100ms], timing.phi_acceptable_pause: [2s, 500ms]}"
    )

    @staticmethod
    def figures(text):
        return re.findall(r"^ +(\w+) +[\d.-]+ +[\d.-]+(?: |$)", text, re.MULTILINE)

    def test_terminal_and_page_begin_with_what_the_variants_share(self):
        page = self.folder / "study.html"
        text = answer(self.PAUSE + "\nnetwork: {latency: 5ms}", "--seeds", "3..4", "--report", page, duration="20s")
        head = text[: text.index("✓")]
        for line in (
            "nodes    count 3; defaults: quorum majority, takeover caught_up, storage durable, disk.latency 0s",
            "network  latency 5ms; defaults: loss 1%, bandwidth 1Gbit",
            "timers   defaults: phi_threshold 8; varies: heartbeat_interval, phi_acceptable_pause",
            "load     submit 5/s, from [n1, n2], start 2s, stop 14s; defaults: clients 2, size 100",
            "faults   at 8s, pause leader",
            "runs     seeds 3..4, duration 20s",
        ):
            self.assertIn(f"\n  {line}\n", head)
        setup = json.loads(re.search('id="study">(.*?)</script>', page.read_text())[1])["files"][0]["setup"]
        in_terminal = [line[11:] for line in head.splitlines() if line.startswith("  ")]
        self.assertEqual([line for topic in setup for line in topic["lines"]], in_terminal)

    def test_without_a_matrix_the_end_of_the_load_is_named_too(self):
        text = answer("workload: [{submit: 5/s}]", "--seeds", "1..2")
        self.assertRegex(text, r"(?s)load +submit 5/s; defaults: [^\n]*stop 25s.*faults +none\n.*✓")

    def test_a_program_is_named_without_its_folder_and_has_no_timers(self):
        text = bellwether("run", ROOT / "scenarios/programs/broadcast-calm.yaml", "--seeds", "1..2").stdout
        self.assertRegex(text, r'nodes +count 3\n +program "python3 broadcast_once.py"\n +network .*\n +load +test')

    def test_a_suite_of_files_is_no_study(self):
        files = [ROOT / "scenarios" / name for name in ("leader-crash.yaml", "chain.yaml")]
        self.assertTrue(bellwether("run", *files, "--seeds", "1..2").stdout.startswith("✓"))

    def test_main_figures_are_common_and_distinct_and_have_the_wait(self):
        text = answer(self.PAUSE, "--seeds", "1..100", nodes=5, duration="20s")
        main = ["detection_p50_ms", "failover_max_ms", "ack_p99_ms", "delivery_p99_ms", "bytes_per_node", "messages"]
        self.assertEqual(self.figures(text), main)
        phi = self.figures(bellwether("run", ROOT / "scenarios/studies/phi-threshold.yaml", "--seeds", "1..5").stdout)
        self.assertIn("false_suspicions", phi)
        self.assertNotIn("suspicions_taken_back", phi)

    def test_compare_folds_as_run_does(self):
        study = self.PAUSE.replace(", timing.phi_acceptable_pause: [2s, 500ms]", "")
        of_run = self.figures(answer(study, "--seeds", "1..4", "--csv", self.csv, duration="20s"))
        folded, whole = (bellwether("compare", self.csv, *flags).stdout for flags in ([], ["--details"]))
        self.assertEqual(sorted(self.figures(folded)), sorted([*of_run, "failed_percent"]))
        more = len(whole.splitlines()) - len(folded.splitlines()) + 1
        self.assertIn(f"--details has {more} more", folded)
        self.assertIn("leaderless_max_ms", whole)


class Messages(unittest.TestCase):
    def test_a_lasting_item_is_told_and_judged_as_a_bad_link(self):
        item = "{from: n3, to: %s, type: %s, nth: all, drop: true}"
        for items in [item % ("n1", "ORDER")], [item % (node, "HEARTBEAT") for node in ("n1", "n2")]:
            text = answer(f"workload: [{{submit: 2/s}}]\nmessages: [{', '.join(items)}]")
            self.assertRegex(text, r"(?s)faults .*├─+ every \w+ from n3 to n1 is dropped.* s  every .*✓ passed")

    def test_the_others_are_still_judged(self):
        lost = "messages: [{from: n3, to: n1, type: ORDER, nth: all, drop: true}]\n"
        self.assertRegex(answer(LOAD + lost, "--details"), r"liveness judged +[1-9]\d%")

    def test_only_an_item_for_all_messages_disturbs_and_only_until_its_time(self):
        def settling(item):
            rest = f"network: {{loss: 0%}}\nmessages: [{{from: n3, to: n1, type: HEARTBEAT, {item}}}]"
            result = json.loads(answer(rest, "--json", duration="60s"))["results"][0]
            return result["judged"]["liveness"]["exempt_s"]["settling"]

        self.assertEqual(settling("nth: 40, drop: true"), settling("nth: 1000, drop: true"))
        self.assertAlmostEqual(settling("nth: all, at: 1s"), settling("nth: 1000, drop: true") + 1, delta=0.1)

    def test_an_item_that_strikes_nothing_is_named(self):
        for item, why in [
            ("from: n1, to: n3, type: ORDER, nth: all, drop: true", "every ORDER from n1 to n3, but n1 sent none"),
            ("from: n3, to: n1, type: CLAIM, nth: 9, drop: true", "CLAIM no. 9 from n3 to n1, but n3 sent only 1"),
            ("from: n1, to: n3, type: LINK_DOWN, nth: 1, at: 9s", "LINK_DOWN no. 1 from n1 to n3"),
        ]:
            text = answer(f"network: {{loss: 0%}}\nmessages: [{{{item}}}]")
            self.assertRegex(text, f"(?s)struck nothing; it means {why}.*✓ passed")
        notice = "faults: [{at: 5s, crash: n1}]\nmessages: [{from: n1, to: n3, type: LINK_DOWN, nth: 1, at: 9s}]"
        self.assertIn("LINK_DOWN no. 1 from n1 to n3 is delayed until 9s", answer(notice))


class Stories(WithFolder):
    def test_a_wait_for_a_cause_is_told_by_name_beside_a_load(self):
        story = answer(HELD, "--trace", self.trace)
        self.assertRegex(story, r"n3 holds reply back: it waits for question\n.*6.000 s  n3 releases reply after 0\.79")
        named = {record["kind"] for record in self.records() if record.get("name") == "reply"}
        self.assertEqual(named, {"submit", "hold", "release", "order", "store", "deliver", "ack"})
        self.assertIn("delivers reply as #", bellwether("logs", self.trace).stdout)
        diagram = bellwether("export", self.trace, "--to", "mermaid", "--around", "reply").stdout
        self.assertIn("holds reply back: it waits for question", diagram)

    def test_a_struck_message_names_its_events_and_their_late_delivery_is_told(self):
        rest = "network: {loss: 0%%}\nworkload: [{event: a, from: n2, at: 5s}]\nmessages: [%s]"
        item = "{from: n3, to: n1, type: ORDER, nth: %d, drop: true}"
        self.assertIn("is dropped; it carries no named event", answer(rest % (item % 1)))
        story = answer(rest % (item % 3), "--trace", self.trace)
        self.assertRegex(story, "(?s)is dropped; it carries a\n.*first at n3\n.*n1 delivers a as #2")
        self.assertRegex(bellwether("logs", self.trace).stdout, "(?s)sends SUBMIT to n3 with a.*it carries a")

    def test_a_trace_without_names_gets_them_from_its_scenario(self):
        answer("workload: [{event: a, from: n1, at: 5s}, {event: b, from: n1, at: 5s}]", "--trace", self.trace)
        old = [{field: value for field, value in record.items() if field != "name"} for record in self.records()]
        text = "".join(json.dumps(record) + "\n" for record in old)
        self.assertRegex(bellwether("logs", "-", text=text).stdout, r"(?s)submits a \(n1:1\).*submits b \(n1:2\)")

    def test_a_long_wait_of_other_events_is_told_once(self):
        story = bellwether("run", ROOT / "scenarios/late-cause.yaml").stdout
        self.assertEqual(story.count("in its causal buffer: it waited for n1:"), 1)

    def test_explain_calls_events_by_their_names(self):
        text = answer(HELD + "expect: {order: [reply, question]}", command="explain")
        self.assertRegex(text, "(?s)What became of reply:.*n3 orders reply as #")

    def test_explain_keeps_the_suspicions_that_depose_a_leader(self):
        hasty = "timing: {phi_acceptable_pause: 0s, phi_threshold: 1}\nnetwork: {latency: 10ms..300ms, loss: 5%}"
        text = answer(hasty, command="explain", duration="120s")
        suspicion = r"n\d suspects n\d \(φ [\d.]+\), as `timing.phi_threshold` is reached\n"
        self.assertRegex(text, f"(?s)left out.*{suspicion}.*steps down")

    def test_a_failover_counts_from_the_fault_that_caused_it(self):
        text = answer("faults: [{at: 5s, pause: leader, for: 200ms}, {at: 30s, crash: leader}]")
        self.assertRegex(text, r"n2 leads epoch 2, 0\.0\d\d s after n3 crashed")
        self.assertRegex(text, r"failover at most 0\.0\d\d s; later a quorum was leaderless for at most 0\.200 s")

    def test_time_without_a_quorum_is_marked(self):
        text = answer("faults: [{at: 10s, crash: [n2, n3], for: 20s}]")
        self.assertRegex(text, "(?s)no leader +▒+ +░{30,}▒.*░ no quorum.*no quorum for 20.000 s")

    def test_a_disk_works_again_only_without_any_fault(self):
        slow = "{at: 5s, disk: {node: n1, fault: slow, latency: 1s}, for: 20s}"
        text = answer(f"faults: [{slow}, {{at: 8s, disk: {{node: n1, fault: full}}, for: 2s}}]")
        self.assertIn("10.000 s  the disk of n1 is no longer full, but it is still slow", text)
        self.assertIn("25.000 s  the disk of n1 works again", text)

    def test_what_was_not_tested_says_what_would_test_it(self):
        self.assertRegex(answer("workload: [{submit: 2/s}]"), "not tested: causal .*`chain: 3`")
        self.assertNotIn("not tested", answer(LOAD))

    def test_the_first_steps_work(self):
        lines = bellwether().stdout.splitlines()
        self.assertRegex(lines[1], "bellwether init > first.yaml")
        self.assertIn("✓ passed", bellwether("run", "-", text=bellwether("init").stdout).stdout)
        self.assertIn("playground", lines[3])


unittest.main()
